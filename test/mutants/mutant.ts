/** One small bug that is put into the core: in `file`, the text `find`, which occurs once, becomes `replace`. */
export interface Mutant {
  readonly name: string;
  readonly file: string;
  readonly find: string;
  readonly replace: string;
  /** What this does to the store, in words. */
  readonly breaks: string;
  /** Set if only an `assert` reports it. The other mutants run without those. */
  readonly needsAssertions?: true;
  /** Why no checker can report it, where that is known. */
  readonly escapes?: string;
}

/** The source of a mutant's file with the bug in it; undefined unless the text occurs exactly once. */
export function applyMutant(
  { find, replace }: Pick<Mutant, 'find' | 'replace'>,
  source: string,
): string | undefined {
  const [before, after, ...more] = source.split(find);
  return before === undefined || after === undefined || more.length > 0
    ? undefined
    : before + replace + after;
}
