import type { NodeId } from '../../../base/model/ids.ts';
import type { Effects } from '../effect.ts';
import { type Epoch, presentAndFutureOwners } from './epoch.ts';
import type { OwnerReport } from './report-message.ts';

/** An unchanged report is repeated after this many ring intervals. */
const REPEAT_INTERVALS = 4;
/** A report is forgotten after this many, since its sender may be down, or may run an earlier version now. */
const LIFETIME_INTERVALS = 3 * REPEAT_INTERVALS;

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
  #lastSent = '';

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
    for (const [node, { interval }] of this.#received)
      if (this.#interval - interval > LIFETIME_INTERVALS) this.#received.delete(node);
    const text = JSON.stringify(report);
    if (text === this.#lastSent && this.#interval % REPEAT_INTERVALS !== 0) return;
    this.#lastSent = text;
    for (const { id } of presentAndFutureOwners(epoch))
      if (id !== self && isUp(id)) effects.send(id, { kind: 'owner-report', report });
  }
}
