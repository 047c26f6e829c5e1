/** The exit statuses of all commands. */
export const EXIT = {
  /** Every expectation holds. */
  holds: 0,
  /** An expectation does not hold. */
  broken: 1,
  /** Nothing failed, but there was too little evidence to pass. */
  undecided: 2,
  /** A testcase, or a file or address given in a flag, is unusable. */
  badInput: 3,
  /** The command line is invalid. `EX_USAGE` from sysexits.h. */
  badUsage: 64,
  /** A bug in this program. `EX_SOFTWARE` from sysexits.h. */
  internalError: 70,
} as const;

export type ExitStatus = (typeof EXIT)[keyof typeof EXIT];
