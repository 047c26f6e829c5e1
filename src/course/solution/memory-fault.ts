/** Runs a solution in its own framework with a sanitizer and the checks of the standard library, and reads their report. */
import { basename } from 'node:path';
import { catchError } from '../../base/lib/attempt.ts';
import { UserError } from '../../base/os/user-error.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { buildSolution, FRAMEWORK_FILES } from './build.ts';
import { LIMIT_VARIABLES, LIMITS, listFrames } from './describe-end.ts';
import { executeFramework } from './own-framework.ts';

/** A confined program cannot start a symbolizer. macOS confines nothing, and has no addr2line. */
const SYMBOLIZES_ITSELF = process.platform !== 'linux';
const ASAN_OPTIONS = [
  'halt_on_error=0',
  'detect_leaks=0',
  // Many solutions call `free` after `new`, which does no harm.
  'alloc_dealloc_mismatch=0',
  'new_delete_type_mismatch=0',
  // Prints the stack at which a check of the standard library aborts.
  'handle_abort=1',
  `symbolize=${Number(SYMBOLIZES_ITSELF)}`,
  `hard_rss_limit_mb=${LIMITS.memoryGib * 1024}`,
].join(':');

/** Returns the first bad access in the student's code, such as `heap-use-after-free at X.cpp:7`. */
export function findMemoryFault(folder: string, scenario: Scenario): string | undefined {
  const program = catchError(UserError, () => buildSolution(folder, 'sanitized'));
  if (program instanceof UserError) return undefined;
  // A sanitizer reserves terabytes of addresses.
  const { ORRERY_MEMORY_BYTES: _, ...limits } = LIMIT_VARIABLES;
  const { printed } = executeFramework(program, scenario, { ...limits, ASAN_OPTIONS });
  for (const [, fault, stack = ''] of printed.matchAll(
    /ERROR: AddressSanitizer: (?:attempting )?([\w-]+)(.*?)\n\n/gs,
  )) {
    const places = listPlaces(program, stack);
    // The framework's own `Log` overruns its buffers.
    const own = places.find((place) => !FRAMEWORK_FILES.some((name) => place.startsWith(name)));
    const problem = fault === 'ABRT' ? describeMisuse(printed) : fault;
    if (problem !== undefined && own !== undefined && !places[0]?.startsWith('Log.cpp'))
      return `${problem} at ${own}`;
  }
  // The framework's `Message` copies fields that it has not set, so only a load in the nodes counts.
  const [, place] = /^(MP\dNode\.cpp:\d+):\d+: runtime error: load of value/m.exec(printed) ?? [];
  return place && `a read of a bool that was never set, at ${place}`;
}

function listPlaces(program: string, stack: string): readonly string[] {
  if (!SYMBOLIZES_ITSELF)
    return listFrames(program, stack.match(/(?<=#\d+ )0x[\da-f]{1,16}\b/g) ?? []).map(({ place }) => place);
  return [...stack.matchAll(/ (?:in .* )?(\S+\.(?:cpp|cc|cxx):\d+)(?::\d+)?$/gm)].flatMap(([, path = '']) =>
    path.includes('sanitizer') ? [] : basename(path),
  );
}

/** Returns the words of libstdc++, which calls an iterator singular if its element is gone. */
function describeMisuse(printed: string): string | undefined {
  const [, error] = /^Error: (.{1,300}?)\.\n\n/ms.exec(printed) ?? [];
  const [, assertion] = /\/c\+\+\/.*: Assertion '(.{1,100})' failed/.exec(printed) ?? [];
  if (error === undefined) return assertion && `a call of the standard library that needs ${assertion},`;
  const words = error.replaceAll(/\s+/g, ' ').replace(/^attempt/, 'an attempt');
  return words.includes('singular') ? `${words} (erased, invalidated or never set)` : words;
}
