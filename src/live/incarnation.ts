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

/** Time for which a node that has left the ring waits until other nodes have its records. */
const HAND_OVER_TIMEOUT_MS = 5_000;
const HAND_OVER_CHECK_INTERVAL_MS = 100;
/** Upper bound of random names and seeds. `randomInt` allows less than 2^48. */
export const MAX_RANDOM = 2 ** 47;

export interface IncarnationOptions {
  readonly configuration: Configuration;
  readonly folder: DataFolder;
  readonly log: Log;
  /** Undefined outside of torture tests. */
  readonly faultInjection: FaultInjection | undefined;
  /** Called when the node has left the ring on request, and other nodes have its records. */
  readonly onLeft: () => void;
}

/** What a node knows when it boots. */
interface Boot {
  /** Random name of the process, by which peers distinguish it from a process that uses a copy of its folder. */
  readonly processName: number;
  /** Nodes from which it learns all members. */
  readonly introducers: readonly NodeId[];
  readonly recovered: RecoveredLog;
}

/** A node of the core from its boot until it stops or leaves the ring, with its flight record. */
export class Incarnation {
  /** Not started yet, so that its first effects find this object in place. */
  readonly runtime: Runtime;
  readonly #flight: FlightRecorder | undefined;
  readonly #onLeft: () => void;
  #isLeaving = false;

  /** @throws ServeError if the flight record cannot be written */
  constructor(options: IncarnationOptions, boot: Boot, environment: RuntimeEnvironment) {
    const { configuration, folder, log, faultInjection, onLeft } = options;
    const { processName, introducers, recovered } = boot;
    const head: FlightHead = {
      id: folder.node,
      incarnation: folder.incarnation,
      name: processName,
      introducers,
      founders: folder.isFounder ? [{ id: folder.node, seat: PLAIN_SEAT }] : [],
      settings: {
        ...createCoreSettings(folder.replicas ?? DEFAULT_REPLICAS, configuration),
        ...faultInjection?.settings,
      },
      seed: randomInt(MAX_RANDOM),
      begun: environment.clock.now(),
      nextIndex: recovered.nextIndex,
    };
    const inputTime = faultInjection === undefined ? nowMicros : () => faultInjection.nowMicros();
    const handleNote = (note: Note): void => {
      if (note.kind === 'epoch-adopted') setImmediate(() => void this.#finishLeaving());
      environment.note(note);
    };
    this.#onLeft = onLeft;
    this.#flight = startFlightRecorder(configuration, head, recovered.entries, log, inputTime);
    this.runtime = new Runtime(
      { ...head, openStream: openRandomStreams(head), recovered },
      { ...environment, note: handleNote, flight: this.#flight },
      { now: head.begun, firstRequest: faultInjection?.firstRequest },
    );
  }

  close(): void {
    this.runtime.stop();
    this.#flight?.close();
  }

  /** If the node has left the ring, waits until other nodes have all its records, but not forever. */
  async #finishLeaving(): Promise<void> {
    if (this.#isLeaving || this.runtime.node?.hasLeft !== true) return;
    this.#isLeaving = true;
    const deadline = performance.now() + HAND_OVER_TIMEOUT_MS;
    while ((this.runtime.node?.storageSize.keyCount ?? 0) > 0 && performance.now() < deadline)
      await sleep(HAND_OVER_CHECK_INTERVAL_MS);
    this.#onLeft();
  }
}
