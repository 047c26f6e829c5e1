import { SOMETIMES_PREFIX } from '../../hosted/globals/define-assertions.ts';

/** The `always` and `sometimes` assertions that a protocol or service contains. */
export interface FoundAssertions {
  /**
   * One goal per `sometimes` name: the note that a node records on reaching it. A sweep reports goals that no
   * run reaches.
   */
  readonly goals: readonly string[];
  /** Whether the code may call `always`. */
  readonly hasAlways: boolean;
}

/**
 * Matches a call such as `sometimes("a leader is elected")` or `(0, import_orrery.sometimes)("…")`, capturing
 * the name in group 2. esbuild has stripped comments, and may use any kind of quote.
 */
const SOMETIMES_CALL = /\bsometimes\)?\((["'`])((?:\\.|(?!\1)[^\\\n])*)\1\)/g;

/** Scans an esbuild bundle for calls to `always` and `sometimes`. */
export function findAssertions(script: string): FoundAssertions {
  // Without this import, functions with these names belong to some other module.
  if (!script.includes('require("orrery-sim")')) return { goals: [], hasAlways: false };
  // A name containing `${…}` is only known at run time.
  const names = [...script.matchAll(SOMETIMES_CALL)].flatMap(([, , name = '']) =>
    name.includes('${') ? [] : [name],
  );
  return {
    // The replacement removes the backslashes of escapes such as `\"`.
    goals: [...new Set(names.map((name) => `${SOMETIMES_PREFIX}${name.replace(/\\(.)/g, '$1')}`))],
    hasAlways: /\balways\b/.test(script),
  };
}
