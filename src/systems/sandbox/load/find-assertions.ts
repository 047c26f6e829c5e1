import { toGoal } from '../../../scenario/goal.ts';

/**
 * The assertions that a protocol or service contains. `always(name, condition)` must hold in every run, and
 * `sometimes(name)` marks a line that at least one run of a sweep should reach.
 */
export interface FoundAssertions {
  /** The name of each `sometimes`, with the prefix under which a node logs that it has reached it. */
  readonly goals: readonly string[];
  /** Whether the code may call `always`. */
  readonly hasAlways: boolean;
}

const IMPORT = 'require("orrery-sim")';
/** Matches `sometimes("a leader is elected")`, also in its compiled form `(0, module.sometimes)("…")`. */
const SOMETIMES_CALL = /\bsometimes\)?\((?<quote>["'`])(?<name>(?:\\.|(?!\k<quote>)[^\\\n])*)\k<quote>\)/g;

/** Scans an esbuild bundle for calls to `always` and `sometimes`. */
export function findAssertions(script: string): FoundAssertions {
  // Without this import, functions with these names belong to some other module.
  if (!script.includes(IMPORT)) return { goals: [], hasAlways: false };
  // Packages use these words for other things. In a bundle, each file begins with a comment that has its path.
  const code = script
    .split(/^(?=\/\/ \S+$)/m)
    .filter((file) => !/^\/\/ \S*node_modules\//.test(file) || file.includes(IMPORT))
    .join('');
  return { goals: [...new Set(listGoals(code, SOMETIMES_CALL))], hasAlways: /\balways\b/.test(code) };
}

/** Lists the goals named by the matches of `pattern`, whose group `name` is the text of a string literal. */
export function listGoals(code: string, pattern: RegExp): readonly string[] {
  return [...code.matchAll(pattern)].flatMap(({ groups }) => {
    const name = groups?.['name'];
    // A name containing `${…}` is only known at run time.
    if (name === undefined || name.includes('${')) return [];
    const unescapedName = name.replace(/\\(.)/g, '$1');
    return [toGoal(unescapedName)];
  });
}
