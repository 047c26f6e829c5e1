import type { OperationKind } from '../../base/model/operation.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';

/** Statistics for experiments, and for comparing a simulated run with a real one. Arrays are ascending ticks. */
export interface RunMeasurements {
  /** Number of operations. */
  readonly requestCount: number;
  readonly okCount: number;
  readonly failedCount: number;
  /** Operations with an unknown result or without a reply. */
  readonly unknownCount: number;
  /** Latencies of successful reads and writes. */
  readonly readLatencies: readonly number[];
  readonly writeLatencies: readonly number[];
  /** Times from a crash until another node suspected or removed the crashed one, for each observer. */
  readonly suspicionDelays: readonly number[];
  readonly removalDelays: readonly number[];
}

/** Computes `RunMeasurements` from the events of one run, which must be added in order. */
export class RunMeasurer {
  #requestCount = 0;
  #okCount = 0;
  #failedCount = 0;
  readonly #readLatencies: number[] = [];
  readonly #writeLatencies: number[] = [];
  readonly #suspicionDelays: number[] = [];
  readonly #removalDelays: number[] = [];
  readonly #pendingRequests = new Map<number, { readonly tick: number; readonly verb: OperationKind }>();
  readonly #crashTicks = new Map<number, number>();

  add(event: TraceEvent): void {
    switch (event.kind) {
      case 'requested':
        this.#requestCount += 1;
        this.#pendingRequests.set(event.request, { tick: event.tick, verb: event.operation.kind });
        return;
      case 'gave-up':
        this.#pendingRequests.delete(event.request);
        return;
      case 'replied': {
        const request = this.#pendingRequests.get(event.request);
        this.#pendingRequests.delete(event.request);
        // The client had already given up, so the operation counts as unknown.
        if (request === undefined) return;
        if (event.outcome.kind === 'failed') this.#failedCount += 1;
        if (event.outcome.kind !== 'ok') return;
        this.#okCount += 1;
        const latencies = request.verb === 'read' ? this.#readLatencies : this.#writeLatencies;
        latencies.push(event.tick - request.tick);
        return;
      }
      case 'host-crashed':
        this.#crashTicks.set(event.node, event.tick);
        return;
      case 'host-started':
        this.#crashTicks.delete(event.node);
        return;
      case 'noted': {
        const { note, tick } = event;
        if (note.kind !== 'member-suspected' && note.kind !== 'member-removed') return;
        const crashTick = this.#crashTicks.get(note.member);
        // The member is not down, so this is a false alarm rather than a detection.
        if (crashTick === undefined) return;
        const delays = note.kind === 'member-suspected' ? this.#suspicionDelays : this.#removalDelays;
        delays.push(tick - crashTick);
        return;
      }
      default:
        return;
    }
  }

  end(): RunMeasurements {
    const sortAscending = (delays: readonly number[]) => [...delays].sort((a, b) => a - b);
    return {
      requestCount: this.#requestCount,
      okCount: this.#okCount,
      failedCount: this.#failedCount,
      unknownCount: this.#requestCount - this.#okCount - this.#failedCount,
      readLatencies: sortAscending(this.#readLatencies),
      writeLatencies: sortAscending(this.#writeLatencies),
      suspicionDelays: sortAscending(this.#suspicionDelays),
      removalDelays: sortAscending(this.#removalDelays),
    };
  }
}

/** Returns the nearest-rank percentile, or undefined if there are no values. */
export function percentile(sortedValues: readonly number[], percent: number): number | undefined {
  return sortedValues[Math.max(0, Math.ceil((sortedValues.length * percent) / 100) - 1)];
}
