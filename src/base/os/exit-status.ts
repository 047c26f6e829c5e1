/** The exit statuses of all commands. */
export const EXIT = {
  /** Success. If the command checks something, every expectation holds. */
  ok: 0,
  /** An expectation does not hold, or a request was refused. */
  failed: 1,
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

export const EXIT_BY_VERDICT = { holds: EXIT.ok, broken: EXIT.failed, undecided: EXIT.undecided } as const;

/** Returns the exit status for the worst of several verdicts. */
export function getWorstStatus(verdicts: readonly (keyof typeof EXIT_BY_VERDICT)[]): ExitStatus {
  if (verdicts.includes('broken')) return EXIT.failed;
  return verdicts.includes('undecided') ? EXIT.undecided : EXIT.ok;
}
