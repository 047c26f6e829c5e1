import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../core/ids.ts';
import type { RecoveredLog } from '../core/log-entry.ts';
import { PLAIN_SEAT } from '../core/membership/seat.ts';
import type { Note } from '../core/note.ts';
import { DEFAULT_REPLICAS } from './cluster-joiner.ts';
import type { Configuration } from './configuration.ts';
import type { FaultInjection } from './fault-injection/fault-injection.ts';
import type { FlightHead } from './flight/flight-file.ts';
import type { FlightRecorder } from './flight/flight-recorder.ts';
import { startFlightRecorder } from './flight/flight-recorder.ts';
import { openRandomStreams } from './flight/replay-flight.ts';
import type { Log } from './log.ts';
import { nowMicros } from './runtime/clock.ts';
import type { RuntimeEnvironment } from './runtime/runtime.ts';
import { Runtime } from './runtime/runtime.ts';
import { createCoreSettings } from './settings.ts';
import type { DataFolder } from './storage/folder.ts';

/** How long a node that has left the ring waits for its records to be handed over to other nodes. */
const HAND_OVER_TIMEOUT_MS = 5_000;
const HAND_OVER_CHECK_INTERVAL_MS = 100;
/** Exclusive upper bound for random nonces and seeds. `randomInt` requires a range below 2^48. */
export const MAX_RANDOM = 2 ** 47;

export interface IncarnationOptions {
  readonly configuration: Configuration;
  readonly folder: DataFolder;
  readonly log: Log;
  /** Undefined outside of torture tests. */
  readonly faultInjection: FaultInjection | undefined;
  /** Called when the node has left the ring on request and has handed over its records. */
  readonly onLeft: () => void;
}

/** The inputs to one boot of a node. */
interface BootParameters {
  /** A random number that lets peers tell this process from one that runs on a copy of its data folder. */
  readonly processNonce: number;
  /** The peers to ask for the member list. */
  readonly introducers: readonly NodeId[];
  readonly recovered: RecoveredLog;
}

/**
 * One boot of a node, until it stops or leaves the ring. Created by `LiveNode`. It sets up the `Runtime` that
 * drives the core state machine and, with `--flight`, the recorder that logs every input for later replay.
 */
export class Incarnation {
  /** The constructor does not start the runtime: the caller does, after it has stored this object. */
  readonly runtime: Runtime;
  readonly #flightRecorder: FlightRecorder | undefined;
  readonly #onLeft: () => void;
  #isLeaving = false;

  /** @throws ServeError if the flight record cannot be written */
  constructor(options: IncarnationOptions, boot: BootParameters, environment: RuntimeEnvironment) {
    const { configuration, folder, log, faultInjection, onLeft } = options;
    const { processNonce, introducers, recovered } = boot;
    const bootedAt = environment.clock.now();
    // The head is written to the flight record as JSON, so `name` and `begun` are names of that format.
    const head: FlightHead = {
      id: folder.node,
      incarnation: folder.incarnation,
      name: processNonce,
      introducers,
      founders: folder.isFounder ? [{ id: folder.node, seat: PLAIN_SEAT }] : [],
      settings: {
        ...createCoreSettings(folder.replicas ?? DEFAULT_REPLICAS, configuration),
        ...faultInjection?.settings,
      },
      seed: randomInt(MAX_RANDOM),
      begun: bootedAt,
      nextIndex: recovered.nextIndex,
    };
    const getTimeMicros = faultInjection === undefined ? nowMicros : () => faultInjection.nowMicros();
    const handleNote = (note: Note): void => {
      // Deferred: notes are emitted inside a step of the node, which must finish first.
      if (note.kind === 'epoch-adopted') setImmediate(() => void this.#finishLeaving());
      environment.note(note);
    };
    this.#onLeft = onLeft;
    this.#flightRecorder = startFlightRecorder(configuration, head, recovered.entries, log, getTimeMicros);
    this.runtime = new Runtime(
      { ...head, nonce: processNonce, openStream: openRandomStreams(head), recovered },
      { ...environment, note: handleNote, flight: this.#flightRecorder },
      { now: bootedAt, firstRequest: faultInjection?.firstRequest },
    );
  }

  close(): void {
    this.runtime.stop();
    this.#flightRecorder?.close();
  }

  /**
   * If the node has left the ring, waits (with a timeout) until it has handed over all records, then calls
   * `onLeft`.
   */
  async #finishLeaving(): Promise<void> {
    if (this.#isLeaving || this.runtime.node?.hasLeft !== true) return;
    this.#isLeaving = true;
    const deadline = performance.now() + HAND_OVER_TIMEOUT_MS;
    while ((this.runtime.node?.storageSize.keyCount ?? 0) > 0 && performance.now() < deadline)
      await sleep(HAND_OVER_CHECK_INTERVAL_MS);
    this.#onLeft();
  }
}
