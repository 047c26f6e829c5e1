/** Where a saved failure comes from. It has no effect on the run. Paths count from the scenario's file. */
export interface FindingRecord {
  /** The scenario that was searched. */
  readonly search: string;
  /** Set if `grade` has found it: the name of its row. */
  readonly row?: string | undefined;
  /** Set if it was shrunk from a scenario without rounds, whose faults only a sweep repeats. */
  readonly sweep?: boolean | undefined;
  /** The short key of the failure. */
  readonly key: string;
  /** Of the run that failed. */
  readonly digest?: string | undefined;
  /** How many runs of the search had this failure, and how many it made. */
  readonly failed?: number | undefined;
  readonly runs?: number | undefined;
  /** What the search was allowed to do; see `listPermissions`. */
  readonly allowed?: string | undefined;
  /** Whether the search had `--ignore-status`. */
  readonly ignoreStatus?: boolean | undefined;
  /** The same finding before shrinking. */
  readonly unshrunk?: string | undefined;
  /** How an aimed run chose its faults, as JSON. */
  readonly tactics?: string | undefined;
}
