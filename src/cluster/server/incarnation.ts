import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Tick } from '../../base/model/time.ts';
import { type BootPlan, DEFAULT_REPLICAS } from '../../store/node/cluster/cluster-entry.ts';
import { DEFAULT_SEAT } from '../../store/node/core/membership/seat.ts';
import type { Note } from '../../store/node/note.ts';
import { overrideSettings } from '../../store/node/profiles.ts';
import type { Configuration } from './configuration.ts';
import type { FaultInjection } from './fault-injection/fault-injection.ts';
import type { FlightHeader } from './flight/flight-file.ts';
import { type FlightRecorder, startFlightRecorder } from './flight/flight-recorder.ts';
import { createNodeOptions } from './flight/replay-flight.ts';
import type { Log } from './log.ts';
import type { LogReplay } from './replay-log.ts';
import { nowMicros, readSystemOffset } from './runtime/clock.ts';
import { Runtime, type RuntimeEnvironment } from './runtime/runtime.ts';
import { createCoreSettings } from './settings.ts';
import type { DataFolder } from './storage/folder.ts';

/** How long a node that has left the ring waits for its records to be handed over to other nodes. */
const HAND_OVER_TIMEOUT_MS = 5_000;
const HAND_OVER_CHECK_INTERVAL_MS = 100;
/** Exclusive upper bound for random nonces and seeds. `randomInt` requires a range below 2^48. */
export const MAX_RANDOM = 2 ** 47;

export interface IncarnationOptions {
  readonly configuration: Configuration;
  readonly maxMemoryBytes: number;
  readonly folder: DataFolder;
  readonly log: Log;
  /** Undefined outside of torture tests. */
  readonly faultInjection: FaultInjection | undefined;
  /** Called when the node has left the ring on request and has handed over its records. */
  readonly onLeft: () => void;
}

/** The inputs to one boot of a node. */
interface BootParameters extends BootPlan {
  /** A random number that lets peers tell this process from one that runs on a copy of its data folder. */
  readonly processNonce: number;
  readonly replay: LogReplay;
  /** The index of the next log entry. */
  readonly nextIndex: number;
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
    const { configuration, log, faultInjection, onLeft } = options;
    const { replay } = boot;
    const header = createHeader(options, boot, environment.clock.now());
    const getTimeMicros = faultInjection === undefined ? nowMicros : () => faultInjection.nowMicros();
    const handleNote = (note: Note): void => {
      // Deferred: notes are emitted inside a step of the node, which must finish first.
      if (note.kind === 'epoch-adopted') setImmediate(() => void this.#finishIfLeft());
      environment.note(note);
    };
    this.#onLeft = () => {
      if (options.folder.removalMarker.epoch === undefined) return onLeft();
      // If it exited, a supervisor would restart it, and without a data folder it would join as a new node.
      log.info({}, 'the node has left the ring permanently, and can be stopped');
    };
    this.#flightRecorder = startFlightRecorder(configuration, header, replay.encoded, log, getTimeMicros);
    this.runtime = new Runtime(
      createNodeOptions(header, replay),
      { ...environment, note: handleNote, flightRecorder: this.#flightRecorder },
      { bootedAt: header.bootTick, requestIdBase: faultInjection?.requestIdBase ?? 0 },
    );
  }

  close(): void {
    this.runtime.stop();
    this.#flightRecorder?.close();
  }

  /** If the node has left the ring, waits a while for it to hand over its records, then calls `onLeft`. */
  async #finishIfLeft(): Promise<void> {
    if (this.#isLeaving || this.runtime.core?.hasLeft !== true) return;
    this.#isLeaving = true;
    const deadline = performance.now() + HAND_OVER_TIMEOUT_MS;
    while ((this.runtime.core?.storageSize.keyCount ?? 0) > 0 && performance.now() < deadline)
      await sleep(HAND_OVER_CHECK_INTERVAL_MS);
    this.#onLeft();
  }
}

/** Returns what determines the node's run besides its log and inputs. A flight record begins with it. */
function createHeader(
  { configuration, folder, faultInjection, maxMemoryBytes }: IncarnationOptions,
  boot: BootParameters,
  now: Tick,
): FlightHeader {
  return {
    id: folder.nodeId,
    incarnation: folder.incarnation,
    nonce: boot.processNonce,
    introducers: boot.introducers,
    ring: boot.ring,
    time: { systemOffset: readSystemOffset(), stored: folder.time },
    // Real nodes all have the default seat: no zone, and weight 1.
    founders: folder.isFounder ? [{ id: folder.nodeId, seat: DEFAULT_SEAT }] : [],
    settings: overrideSettings(
      {
        ...createCoreSettings(folder.replicationFactor ?? DEFAULT_REPLICAS, configuration, maxMemoryBytes),
        expectedOwners: boot.expectedOwners,
      },
      faultInjection?.settings,
    ),
    seed: randomInt(MAX_RANDOM),
    bootTick: now,
    nextIndex: boot.nextIndex,
  };
}
