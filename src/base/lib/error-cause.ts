/**
 * Finds out from a program's output why it has ended. Failures with equal causes count as one, and accepting one accepts
 * all. So where the output is unclear, a cause rather has a line too many than a line too few.
 */

import { tryParseJson } from './json.ts';
import { removeTerminalCodes } from './terminal-codes.ts';

export interface OutputLine {
  readonly text: string;
  readonly tick: number;
  /** Set for a line that only counts if it reports an error, since it may be any line of a log. */
  readonly isRoutine?: boolean;
}

export interface ErrorCause {
  /** The lines that tell this error from others. */
  readonly cause?: readonly string[] | undefined;
  /** The same lines as 0.6.0 and 0.7.0 chose them. Accepted keys depend on them. */
  readonly previousCause?: readonly string[] | undefined;
}

/** Go prints the stacks of all goroutines after its error. */
export const SEARCHED_LINES = 2000;
/** What a program prints within this time before its last line belongs to its end. */
const LAST_WORDS_TICKS = 50;
/** The last error is often only "Aborting", and the one before it a consequence. */
const MAX_ERRORS = 3;
const MAX_FURTHER_LINES = 8;
const MAX_LINE_LENGTH = 4000;

/** How runtimes report a crash. The first group is the error, and the rest of the match has its stack. */
const CRASH_REPORTS: Readonly<Record<string, RegExp>> = {
  go: /^((?:panic|fatal error): .*)(?:(?:\n.*){0,12}?\ngoroutine .*(?:\n.*\n\t.*)*)?/gm,
  rust: /^thread '.*'(?: \(\d+\))? (panicked at (?!.*library\/core\/src\/panicking).*(?:(?<=:)\n.*)?|has overflowed its stack)/gm,
  anyhow: /^(Error: .*\nCaused by:(?:\n .*)+)/gm,
  c: /^(.*\bAssertion (?:`.*' failed\.|failed: .*)|SUMMARY: \w+Sanitizer: .*)$/gm,
  cpp: /^(terminate called .*(?:\n +what\(\):.*)?)/gm,
  python: /^Traceback \(most recent call last\):(?:\n .*)*\n(.+)/gm,
  ruby: /^(\S+:\d+:in [`'].*\([\w:]+\))$/gm,
  php: /^(?:PHP )?((?:Fatal|Parse) error: .*)/gm,
  javaAndNode:
    /^(?:Exception in thread ".*?" |Caused by: |Unhandled exception\. )?([\w.$]*(?:Error|Exception)\b.*)(?:\n(?!\S*(?:Error|Exception)\b).*){0,20}?(?:\n\s+at .*)+/gm,
};
const PANIC =
  /^(?:panic: |fatal error: |thread '.*(?:panicked at|overflowed its stack)|terminate called |Exception in thread "|Unhandled exception\. |Node\.js v\d|(?:PHP )?Fatal error: |SUMMARY: \w+Sanitizer|\S+:\d+:in [`'].*\([\w:]+\)$|Traceback \(most recent call last\):\n.*, in (?:<module>|_run_module_as_main)$)|\bassertion\b.*\bfailed\b|\bAssertion(?:Error|\b.*\bfailed)/m;
const FRAME = /([^\s("]+\.[a-z]+)(?::|", line )(\d+)/;
/** These frames are the same for different bugs. */
const RUNTIME_FRAME = /\bruntime\/|\blog\/log\.go|\/zap@|\bjava\.base\/|\/lib\/python|node_modules/;
/** A frame of Go has two lines: its function, and this. */
const GO_PLACE = /^\t\S+\.(?:go|s):\d+/;
/** What runtimes print after the message of an error. */
const AFTER_MESSAGE =
  /^(?:\s+(?:at |from \S+:\d|File ")|\s*goroutine \d|\[signal |stack (?:back)?trace:|note: run with|Traceback )/i;
/** So many frames are quoted of a stack that begins with the innermost, as those of Go, Node and Java do. */
const INNER_FRAMES = 2;

/** This pattern chooses the lines that the error of an ended program quotes. */
const ERROR_WORD = /(?:error|exception)\b|\b(?:fatal|panic|panicked|emerg|assertion)\b/i;
/** Such as `TypeError: no name`. */
const NAMED_ERROR = /^[\w.$]*(?:Error|Exception)\b[^:]*: /;
const LOUD_ERROR = /^(?!\s+at ).*(?:Error|Exception|panic|FATAL)\b/;
const TROUBLE_WORD =
  /\b(?:fail(?:ed|ure)?|cannot|can't|could not|unable|bad|corrupt\w*|unexpected|not ok)\b/i;
/** What launchers add to any error. */
const LAUNCHER_LINE =
  /^(?:npm (?:error|ERR!|notice)|error Command failed|make\S*: \*\*\*|exit status \d|Node\.js v\d)/;

/** The frames of a stack trace are indented, and do not count even if they have such a word in a name. */
export function isErrorLine(line: string): boolean {
  return /^\S/.test(line) && ERROR_WORD.test(line);
}

export function findBothCauses(build: (find: typeof findCause) => readonly string[]): ErrorCause {
  return {
    cause: build(findCause),
    previousCause: build((output) => findCause(output, { skipsUsage: false })),
  };
}

/**
 * Returns the crash reports in the last words of a program, or else their errors and the last line. An earlier error
 * only counts if the last words have none, since the program may have survived it.
 */
export function findCause(output: readonly OutputLine[], { skipsUsage = true } = {}): readonly string[] {
  const lines = output.flatMap((line) => toPlainLines(line.text).map((text) => ({ ...line, text })));
  const texts = lines.map(({ text }) => text);
  const lastWords = texts.slice(-selectLastWords(lines).length);
  const crashes = listCrashes(lastWords);
  if (crashes.length > 0) return [...new Set(crashes)].slice(-MAX_ERRORS);
  const errors = lastWords.filter(reportsTrouble).slice(-MAX_ERRORS);
  // An error after a usage text is the complaint itself, as with Python's argparse.
  const usageIndex = lastWords.findLastIndex((text) => /^usage(?::| of )/i.test(text));
  const complaint = skipsUsage && lastWords[usageIndex - 1];
  if (complaint && !errors.includes(complaint) && !lastWords.slice(usageIndex).some(isErrorLine))
    return [...new Set([...lastWords.slice(0, usageIndex).filter(reportsTrouble), complaint])].slice(
      -MAX_ERRORS,
    );
  const lastLine = lines.findLast(({ text, isRoutine }) => !isRoutine && /^\S/.test(text) && /\w/.test(text));
  if (errors.length === 0 && lastLine === undefined) return [];
  const parts = [
    ...(errors.length > 0 ? errors : [listCrashes(texts).at(-1) ?? texts.findLast(isErrorLine)]),
    lastLine?.text,
  ];
  return [...new Set(parts.flatMap((part) => part?.trim() ?? []))];
}

/** Adds the further lines of each message in a cause. Keys omit them, since they have values that vary from run to run. */
export function completeCause(cause: readonly string[], log: readonly string[]): readonly string[] {
  const lines = log
    .flatMap((text) =>
      splitLines(text).flatMap((line) => splitLines(readWholeRecord(line).replaceAll('\n', '\n '))),
    )
    .map((line) => line.slice(0, MAX_LINE_LENGTH));
  return cause.map((part) => {
    const [place = ''] = / \([^()]+:\d+\)$/.exec(part) ?? [];
    const message = part.slice(0, part.length - place.length);
    const index = lines.findLastIndex((line) => line.endsWith(message) || message.endsWith(`: ${line}`));
    if (index < 0) return part;
    const rest = lines.slice(index + 1);
    // Only in a crash report can a line that is not indented be told from the next line of the log.
    const isReport = place !== '' || message.startsWith('panicked at ');
    const end = rest.findIndex(
      (line) =>
        AFTER_MESSAGE.test(line) ||
        isErrorLine(line) ||
        cause.includes(line.trim()) ||
        (!isReport && /^\S/.test(line)),
    );
    const further = rest.slice(0, end < 0 ? undefined : end).map((line) => line.trim());
    if (further.length > MAX_FURTHER_LINES) further.splice(MAX_FURTHER_LINES, Infinity, '…');
    return [message, ...further].join(' ') + place;
  });
}

/**
 * Tells for each line whether it is a part of a stack trace that says little: a frame of the runtime, an outer frame, or
 * code that Python quotes below a frame.
 */
export function markStackNoise(lines: readonly string[]): readonly boolean[] {
  let depth = 0;
  return lines.map((line, index) => {
    const [previous = '', next = ''] = [lines[index - 1], lines[index + 1]];
    const place = GO_PLACE.test(next) ? next : line;
    if (/^\s/.test(place) && (RUNTIME_FRAME.test(place) || /\bnode:/.test(place))) return true;
    if (GO_PLACE.test(line)) return depth > INNER_FRAMES;
    if (GO_PLACE.test(place) || /^\s+at /.test(line)) return ++depth > INNER_FRAMES;
    if (isErrorLine(line)) depth = 0;
    return (
      /^(?: +[~^]+|goroutine \d+ .*:|)$/.test(line) ||
      (line.startsWith('    ') && previous.startsWith('  File "'))
    );
  });
}

export function reportsTrouble(line: string): boolean {
  return isErrorLine(line) || TROUBLE_WORD.test(line);
}

/** Whether the runtime itself reports a bug. A program that catches an error may print its stack too, and then exit. */
export function endsInPanic(lastWords: readonly string[]): boolean {
  return PANIC.test(lastWords.map(removeTerminalCodes).join('\n'));
}

export function selectLastWords<Line extends { readonly tick: number }>(
  lines: readonly Line[],
  endTick = lines.at(-1)?.tick ?? 0,
): readonly Line[] {
  return lines.filter(({ tick }) => tick >= endTick - LAST_WORDS_TICKS);
}

/** Returns the one line of a log that a message should quote as its error. */
export function findLastError(log: readonly string[]): string | undefined {
  const lines = log.flatMap(toPlainLines);
  const index = lines.findLastIndex((line) => NAMED_ERROR.test(`${line} `));
  const named = lines[index];
  if (named?.trimEnd().endsWith(':'))
    return [named.trim(), ...listMessageLines(lines.slice(index + 1))].join(' ');
  return (named ?? listCrashes(lines).at(-1) ?? lines.findLast((line) => LOUD_ERROR.test(line)))?.trim();
}

/** A message that begins with a line break, as those of Prisma do, has its cause in the last line before the stack. */
function listMessageLines(rest: readonly string[]): readonly string[] {
  const end = rest.findIndex((line) => AFTER_MESSAGE.test(line));
  const lines = rest.slice(0, end < 0 ? MAX_FURTHER_LINES : end).map((line) => line.trim());
  return lines.length > MAX_FURTHER_LINES ? [...lines.slice(0, 1), '…', ...lines.slice(-1)] : lines;
}

/** One panic often causes another, and a program may survive an exception and then log a fatal error. So all count. */
function listCrashes(lines: readonly string[]): readonly string[] {
  const text = lines.join('\n');
  const reports = Object.values(CRASH_REPORTS)
    .flatMap((pattern) => [...text.matchAll(pattern)])
    .sort((a, b) => a.index - b.index);
  const last = reports.at(-1);
  const rest = last === undefined ? '' : text.slice(last.index + last[0].length);
  return [...reports.map(formatCrash), ...(rest.match(/^.*\bFATAL\b.*|^Error: .*/gm) ?? [])];
}

function formatCrash([report, error = '']: RegExpMatchArray): string {
  const frames = report
    .split('\n')
    .filter((line) => /^\s/.test(line) && FRAME.test(line) && !RUNTIME_FRAME.test(line));
  // The frame next to the error is the innermost.
  const [, path, line] = FRAME.exec(frames.at(report.endsWith(error) ? -1 : 0) ?? '') ?? [];
  const place = path === undefined ? '' : ` (${path.slice(path.lastIndexOf('/') + 1)}:${line})`;
  return `${error.replaceAll(/\s+/g, ' ').trim()}${place}`;
}

function toPlainLines(text: string): readonly string[] {
  return splitLines(text).map((line) => readLogRecord(line).slice(0, MAX_LINE_LENGTH));
}

function splitLines(text: string): readonly string[] {
  return removeTerminalCodes(text)
    .split(/\r?\n/)
    .filter((line) => line.trim() !== '' && !LAUNCHER_LINE.test(line));
}

/** Reduces a log line in JSON to its message and its error. Its other fields, such as the time, differ from run to run. */
export function readLogRecord(line: string): string {
  const text = readWholeRecord(line);
  return text === line ? line : text.split('\n', 1).join('');
}

function readWholeRecord(line: string): string {
  const record = (line.startsWith('{') ? (tryParseJson(line) ?? {}) : {}) as Readonly<
    Record<string, unknown>
  >;
  // MongoDB has `s` and `attr`, and pino has `err` and levels that are numbers.
  const { s, level = s, msg, message = msg, attr, err = Object(attr).error, error = err } = record;
  // An error that is an object has a whole message. As a text, it is often only a code.
  const texts = (Object(error).message ? [Object(error).message] : [message, error]).filter(
    (text) => typeof text === 'string',
  );
  if (texts.length === 0) return line;
  const isError = level === undefined ? Boolean(error) : /^(?:[efp]|crit|[56]0$)/i.test(String(level));
  return [...(isError ? ['Error'] : []), ...new Set(texts)].join(': ');
}
