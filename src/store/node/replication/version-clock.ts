import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import { WallClock } from '../clock/wall-clock.ts';
import { LogicalClock } from '../core/coordinator/logical-clock.ts';

/** The core's clock, with the date that the cluster has confirmed. */
export class VersionClock extends LogicalClock {
  readonly wall = new WallClock();
  readonly #observesVersions: boolean;

  /** @param observesVersions false only to reproduce the bug of ordering writes by time alone */
  constructor(writer: NodeId, incarnation: number, observesVersions: boolean) {
    super(writer, incarnation);
    this.#observesVersions = observesVersions;
  }

  override readDate(now: Tick): Tick {
    return this.wall.read(now);
  }

  override observeCounter(counter: number): void {
    if (this.#observesVersions) super.observeCounter(counter);
  }
}
