/** The limits of a student's program, and the words for how it has ended. adapter/confine.cpp applies them. */
import { constants } from 'node:os';
import { basename } from 'node:path';
import { formatSignal } from '../../systems/process/signal-names.ts';
import { createDraftFolder } from './build-cache.ts';
import { runTool } from './confinement.ts';

export const LIMITS = { memoryGib: 2, frameworkCpuSeconds: 30, fileMib: 256, logMib: 128 };
export const LIMIT_VARIABLES = {
  ORRERY_MEMORY_BYTES: `${LIMITS.memoryGib * 2 ** 30}`,
  ORRERY_FILE_BYTES: `${LIMITS.fileMib * 2 ** 20}`,
  ORRERY_CORE_BYTES: '0',
};

export interface ProgramEnd {
  /** Such as `crashed (signal 11, SIGSEGV) at MP1Node.cpp:80`. */
  readonly problem: string;
  /** The stack in the student's files, innermost first, and what the program printed before it aborted. */
  readonly details: readonly string[];
  /** Whether it ran into a limit, which is slow to reach again. */
  readonly isAtLimit: boolean;
}

const MAX_ADDRESSES = 256;
const MAX_FRAMES = 6;
const MAX_PRINTED_LINES = 2;
const MAX_PRINTED_LENGTH = 200;
/** The adapter's files have no line numbers, except for this one. */
const NOT_STUDENTS = /^\/usr\/(include|lib)\/|\/include\/c\+\+\/|\/adapter\/framework\.cpp:/;

/**
 * @param status the exit status, or 128 plus the number of a signal
 * @param printed the last lines of its standard error
 * @param limit the limit at which the caller has ended it, if it has
 */
export function describeEnd(
  program: string,
  status: number,
  printed: readonly string[],
  limit?: string,
): ProgramEnd {
  const addresses =
    printed.findLast((line) => line.startsWith('@frames '))?.match(/\b0x[\da-f]{1,16}\b/g) ?? [];
  const frames = listFrames(program, addresses);
  const place = frames[0] === undefined ? '' : ` at ${frames[0].place}`;
  const stack = frames.map(({ name, place }) => `in ${name}, ${place}`);
  const signal = status > 128 && status <= 192 ? status - 128 : undefined;
  const reached = limit ?? findLimit(signal, printed);
  if (reached !== undefined)
    return { problem: `was stopped${place}, since it ${reached}`, details: stack, isAtLimit: true };
  const how = signal === undefined ? `exited with status ${status}` : `crashed (${formatSignal(signal)})`;
  // An exception or a failed assertion says why it aborts.
  const lastWords = (signal === constants.signals.SIGABRT ? printed : [])
    .filter((line) => line.trim() !== '' && !line.startsWith('@'))
    .slice(-MAX_PRINTED_LINES)
    .map((line) =>
      line
        .replace(`${basename(program)}: `, '')
        .trim()
        .slice(0, MAX_PRINTED_LENGTH),
    );
  return { problem: `${how}${place}`, details: [...lastWords, ...stack], isAtLimit: false };
}

function findLimit(signal: number | undefined, printed: readonly string[]): string | undefined {
  if (printed.includes('@out-of-memory')) return `needed more than ${LIMITS.memoryGib} GiB of memory`;
  if (signal === constants.signals.SIGXFSZ) return `wrote a file of more than ${LIMITS.fileMib} MiB`;
  return signal === constants.signals.SIGXCPU
    ? `ran for more than ${LIMITS.frameworkCpuSeconds} CPU seconds`
    : undefined;
}

/** Returns no frames where addr2line is missing, as on macOS. */
export function listFrames(program: string, addresses: readonly string[]): { name: string; place: string }[] {
  if (addresses.length === 0) return [];
  using draft = createDraftFolder();
  const command = ['addr2line', '-Cf', '-e', program, ...addresses.slice(0, MAX_ADDRESSES)];
  const { stdout } = runTool(command, draft.path, { readable: [program], scratch: draft.path });
  return [...stdout.matchAll(/^([^(\n]*).*\n(.*:[1-9?]\d*|.*:0).*\n/gm)]
    .filter(([, , path = '']) => /:[1-9]\d*$/.test(path) && !NOT_STUDENTS.test(path))
    .slice(0, MAX_FRAMES)
    .map(([, name = '', path = '']) => ({ name, place: basename(path) }));
}
