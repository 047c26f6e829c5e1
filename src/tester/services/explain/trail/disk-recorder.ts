import type {
  DiskEvent,
  DiskObserver,
  PlacedDiskEvent,
  Refusal,
  Rescue,
} from '../../../../sim/trace/disk-event.ts';
import type { TraceEvent } from '../../../../sim/trace/event.ts';

/** Beyond this, a value in later writes is not seen. */
const MAX_KEPT_BYTES = 512 << 20;

export type DiskListener = Pick<DiskObserver, 'onRefusal' | 'rescue'>;

/** Keeps what services do with their files, since only the end of the run tells which value to follow. */
export class DiskRecorder implements DiskObserver {
  readonly events: PlacedDiskEvent[] = [];
  /** Set it at the first operation. Until then no value exists, and a snapshot may stand in for the programs. */
  followsChanges = false;
  readonly readsMappings = true;
  readonly rescue: Rescue | undefined;
  readonly #trace: readonly TraceEvent[];
  readonly #listener: DiskListener | undefined;
  #byteCount = 0;

  /** @param trace grows with the run */
  constructor(trace: readonly TraceEvent[], listener?: DiskListener) {
    this.#trace = trace;
    this.#listener = listener;
    this.rescue = listener?.rescue;
  }

  onRefusal(refusal: Refusal): void {
    this.#listener?.onRefusal?.(refusal);
  }

  record(event: DiskEvent): void {
    if (event.kind === 'write') {
      // Logs are often preallocated by writing zeros.
      if (this.#byteCount > MAX_KEPT_BYTES || !/[^\0]/.test(event.bytes)) return;
      this.#byteCount += event.bytes.length;
    }
    this.events.push({ ...event, eventIndex: this.#trace.length - 1 });
  }
}
