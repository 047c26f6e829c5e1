/** The assertions of a Node program that runs as a `command`. `tester/services/native/assertion-lines.ts` reads them. */
import { appendFileSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { SETTLES_NAME } from '../systems/sandbox/globals/define-assertions.ts';

type AssertionType = 'always' | 'sometimes' | 'eventually' | 'settles';
/** The function that the user has called. The stack starts at its caller. */
type EntryPoint = (...args: never[]) => void;

interface Location {
  readonly file: string;
  readonly begin_line: number;
}

const POLL_MS = 10;
/** Read once, since programs may clear their environment. */
const outputFile = process.env['ANTITHESIS_SDK_LOCAL_OUTPUT'];
/** The results that have been written, each of which matters only once. */
const written = new Set<string>();

export function isSimulatedCommand(): boolean {
  return outputFile !== undefined;
}

export function writeAssertion(
  type: AssertionType,
  message: string,
  condition: boolean,
  entry: EntryPoint,
): void {
  const key = `${type} ${condition} ${message}`;
  if (!written.has(key)) writeLine(type, message, condition, findCaller(entry));
  written.add(key);
}

/** Reports an `eventually` as open until its condition is true. */
export function watchCondition(message: string, isTrue: () => boolean, entry: EntryPoint): void {
  if (isTrue()) return;
  const location = findCaller(entry);
  writeLine('eventually', message, false, location);
  const poll = (): void => {
    if (!isTrue()) return;
    writeLine('eventually', message, true, location);
    clearInterval(timer);
    process.off('exit', poll);
  };
  const timer = setInterval(poll, POLL_MS).unref();
  process.setMaxListeners(process.getMaxListeners() + 1).on('exit', poll);
}

let promiseCount = 0;

/** Reports a promise as pending. Returns a function that reports it as settled. */
export function reportPromise(entry: EntryPoint): () => void {
  // The program may exit at its next idle moment, or find more to do then.
  if (promiseCount === 0) process.once('beforeExit', reportIdleExit);
  promiseCount += 1;
  const fields = { id: `${process.pid}.${promiseCount}` };
  const location = findCaller(entry);
  writeLine('settles', SETTLES_NAME, false, location, fields);
  return () => writeLine('settles', SETTLES_NAME, true, location, fields);
}

function reportIdleExit(): void {
  process.once('exit', () => writeLine('settles', SETTLES_NAME, false, undefined, { is_abandoned: true }));
}

function writeLine(
  type: AssertionType,
  message: string,
  condition: boolean,
  location: Location | undefined,
  fields: object = {},
): void {
  const assertion = {
    assert_type: type,
    id: message,
    message,
    condition,
    hit: true,
    must_hit: true,
    location,
    ...fields,
  };
  appendFileSync(outputFile ?? '', `${JSON.stringify({ antithesis_assert: assertion })}\n`);
}

/** Reads the formatted stack, to which the program's own source maps have been applied. */
function findCaller(entry: EntryPoint): Location | undefined {
  const holder: { stack?: unknown } = {};
  Error.captureStackTrace(holder, entry);
  const [, path, line] = /^\s+at (?:.*? \()?(.+?):(\d+):\d+\)?$/m.exec(String(holder.stack)) ?? [];
  if (path === undefined) return undefined;
  return {
    file: relative('.', path.startsWith('file:') ? fileURLToPath(path) : path),
    begin_line: Number(line),
  };
}
