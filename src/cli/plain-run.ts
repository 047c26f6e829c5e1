/** The command line `PATH… [--seed N]`, which is also the one that a run prints for reproducing it. */
export interface PlainRun {
  readonly paths: readonly string[];
  readonly seed: number | undefined;
}

/**
 * Recognizes a command line that needs no parser, since setting up yargs is a noticeable part of a short run. It
 * rejects nothing: any other spelling, and any mistake, is left to yargs.
 */
export function matchPlainRun(args: readonly string[]): PlainRun | undefined {
  // Up to 15 digits are always a valid seed.
  const hasSeed = args.at(-2) === '--seed' && /^\d{1,15}$/.test(args.at(-1) ?? '');
  const paths = hasSeed ? args.slice(0, -2) : args;
  if (paths.length === 0 || !paths.every(isPlainPath)) return undefined;
  return { paths, seed: hasSeed ? Number(args.at(-1)) : undefined };
}

/** Whether `arg` can be neither a flag nor a command, whose names have no dot and no slash. */
function isPlainPath(arg: string): boolean {
  return !arg.startsWith('-') && /[./]/.test(arg);
}
