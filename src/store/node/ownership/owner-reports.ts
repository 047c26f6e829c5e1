import type { NodeId } from '../../../base/model/ids.ts';
import type { Effects } from '../effect.ts';
import { type Epoch, presentAndFutureOwners } from './epoch.ts';
import type { OwnerReport } from './report-message.ts';

/** A report goes to all owners at once if a figure has changed by this share of the limit. */
const NOTABLE_SHARE = 0.01;
/** Otherwise each owner gets it once in a cycle of ring intervals, and this many get it in each interval. */
const REPEATS_PER_INTERVAL = 4;
const MIN_CYCLE_INTERVALS = 4;
/** A report is forgotten after this many cycles, since its sender may be down, or may run an earlier version now. */
const LIFETIME_CYCLES = 3;

interface OwnerReportsOptions {
  readonly id: NodeId;
  readonly isUp: (node: NodeId) => boolean;
  /** Returns undefined if this node has no memory limit, which happens only in simulations. */
  readonly createReport: () => OwnerReport | undefined;
}

/** Sends this node's report to the owners, and keeps those of other nodes. A node of 0.14.0 sends none. */
export class OwnerReports {
  readonly #options: OwnerReportsOptions;
  readonly #received = new Map<NodeId, { readonly report: OwnerReport; readonly interval: number }>();
  #interval = 0;
  /** The last report that all owners were sent, and the epoch of that time. */
  #announced: { readonly report: OwnerReport; readonly epoch: number } | undefined;

  constructor(options: OwnerReportsOptions) {
    this.#options = options;
  }

  find(node: NodeId): OwnerReport | undefined {
    return node === this.#options.id ? this.#options.createReport() : this.#received.get(node)?.report;
  }

  receive(from: NodeId, report: OwnerReport): void {
    this.#received.set(from, { report, interval: this.#interval });
  }

  /** Called once per ring interval. */
  onTimer(epoch: Epoch, effects: Effects): void {
    const { id: self, isUp, createReport } = this.#options;
    const report = createReport();
    if (report === undefined) return;
    this.#interval += 1;
    const others = presentAndFutureOwners(epoch).filter(({ id }) => id !== self);
    const cycle = Math.max(MIN_CYCLE_INTERVALS, Math.ceil(others.length / REPEATS_PER_INTERVAL));
    for (const [node, { interval }] of this.#received)
      if (this.#interval - interval > LIFETIME_CYCLES * cycle) this.#received.delete(node);
    const isNews = this.#announced?.epoch !== epoch.number || differsNotably(report, this.#announced.report);
    if (isNews) this.#announced = { report, epoch: epoch.number };
    for (const [index, { id }] of others.entries())
      if ((isNews || index % cycle === this.#interval % cycle) && isUp(id))
        effects.send(id, { kind: 'owner-report', report });
  }
}

function differsNotably(a: OwnerReport, b: OwnerReport): boolean {
  const change = Math.max(Math.abs(a.usedBytes - b.usedBytes), Math.abs(a.liveBytes - b.liveBytes));
  return a.isRelearning !== b.isRelearning || change >= NOTABLE_SHARE * a.limitBytes;
}
