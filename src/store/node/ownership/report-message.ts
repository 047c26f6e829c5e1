export interface MemoryFigures {
  readonly limitBytes: number;
  readonly usedBytes: number;
  /** The part of `usedBytes` without tombstones and hints. */
  readonly liveBytes: number;
}

/** What a node says about itself. */
export interface OwnerReport extends MemoryFigures {
  /** Whether its disk has lost entries that it has not relearned yet. It then answers for no key, and cannot vote. */
  readonly isRelearning: boolean;
}

/** Handled by `OwnerReports`. */
export interface OwnerReportMessage {
  readonly kind: 'owner-report';
  readonly report: OwnerReport;
}
