/** Reports what a handler looks for in a request, and does not find. */
import { readFileSync } from 'node:fs';
import { attempt } from '../../../../base/lib/attempt.ts';
import { ALL_KEYS, EXCERPT, ITEM, REPORT_MARK, type Report, type SourceExcerpt } from './report.ts';

type Place = 'body' | 'query' | 'header';
type Path = readonly string[];

/** These read the fields that the application names. Other libraries only test what kind of object they have got. */
const READERS =
  /^(?:zod|yup|valibot|superstruct|ajv|jsonschema|lodash.*|underscore|ramda|.*validat.*|passport-local|@nestjs|@sinclair|@vinejs)$/;
const NO_FIELD = /^(?:then|to[A-Z]+|toObject|toPostgres|constructor|_(?!id$).*|.*[^\w-].*|\d+)$/;
const LIST_USE = /^(?:map|flatMap|forEach|filter|reduce|some|every|find|join|0|Symbol\(Symbol\.iterator\))$/;
const MAX_CHOICES = 4;

const bodyPaths = new WeakMap<object, Path>();
const queries = new WeakSet<object>();
const textPaths = new Map<unknown, Path>();
const reported = new Set<string>();

export function beginRequest(): void {
  reported.clear();
  textPaths.clear();
}

export function report(content: Report): void {
  const line = `\n${REPORT_MARK}${Buffer.from(JSON.stringify(content)).toString('base64')}\n`;
  if (!reported.has(line)) process.stderr.write(line);
  reported.add(line);
}

/** Reports the schema with which a validator checks a value, if that is the query or a part of the body. */
export function reportSchema(value: object, describe: () => unknown): void {
  const path = bodyPaths.get(value);
  if (path !== undefined) report({ kind: 'schema', path, schema: describe() });
  else if (queries.has(value)) report({ kind: 'query-schema', path: [], schema: describe() });
}

/** Call this when the application searches a list, as in `['open', 'paid'].includes(status)`. */
export function reportChoices(list: readonly unknown[], value: unknown): void {
  const path = textPaths.get(value);
  if (path !== undefined && list.every((item): item is string => typeof item === 'string' && item !== value))
    report({ kind: 'choices', path, choices: list.slice(0, MAX_CHOICES) });
}

/** Returns a value that behaves like the given one. */
export function watch<Value>(value: Value, kind: Place, path: Path = []): Value {
  if (typeof value === 'string' && kind === 'body') textPaths.set(value, path);
  if (!isPlain(value) || bodyPaths.has(value)) return value;
  if (kind === 'body')
    for (const [key, member] of Object.entries(value))
      Reflect.set(value, key, watch(member, kind, [...path, Array.isArray(value) ? ITEM : key]));
  const notice = (key: string | symbol): void => {
    const name = toFieldName(value, String(key), path);
    if (name !== undefined && (kind === 'header' || isCalledByReader()))
      report({ kind, path: [...path, name] });
  };
  const proxy = new Proxy(value, {
    get(target, key) {
      notice(key);
      return Reflect.get(target, key);
    },
    has(target, key) {
      notice(key);
      return key in target;
    },
    ownKeys(target) {
      if (kind === 'body') report({ kind, path: [...path, ALL_KEYS] });
      if (kind !== 'header') reportCopy(kind, path);
      return Reflect.ownKeys(target);
    },
  });
  if (kind === 'body') bodyPaths.set(proxy, path);
  if (kind === 'query') queries.add(proxy);
  return proxy;
}

export function copyIfWatched(value: object): unknown {
  if (queries.has(value)) return watch(JSON.parse(JSON.stringify(value)), 'query');
  const path = bodyPaths.get(value);
  return path && watch(JSON.parse(JSON.stringify(value)), 'body', path);
}

function isPlain(value: unknown): value is object {
  if (typeof value !== 'object' || value === null) return false;
  return Array.isArray(value) || (value.constructor ?? Object) === Object;
}

function toFieldName(owner: object, key: string, path: Path): string | undefined {
  const isNested = path.length > 0;
  if (LIST_USE.test(key) && (isNested || key !== 'filter')) return ITEM;
  // A new field is first sent as an object, also if the handler expects a text or a number.
  const isMethod =
    key in Object.prototype || (isNested && (key in String.prototype || key in Number.prototype));
  return isMethod || key in owner || NO_FIELD.test(key) ? undefined : key;
}

function reportCopy(place: 'body' | 'query', path: Path): void {
  const [, file, line] = /(?:file:\/\/)?(\/.*):(\d+):\d+\)?$/.exec(findCaller()) ?? [];
  if (file === undefined || file.includes('/node_modules/')) return;
  const source = attempt(() => readExcerpt(file, Number(line) - 1));
  if (source !== undefined) report({ kind: 'copy', place, path, source });
}

function readExcerpt(file: string, index: number): SourceExcerpt {
  const lines = readFileSync(file, 'utf8').split('\n');
  const take = (start: number, end: number): readonly string[] =>
    lines.slice(Math.max(0, start), end).map((line) => line.slice(0, EXCERPT.lineLength));
  return { before: take(index - EXCERPT.linesBefore, index), after: take(index, index + EXCERPT.linesAfter) };
}

/** Returns the frame of the stack that has called the hook. */
function findCaller(): string {
  const frames = `${new Error().stack}`.split('\n');
  return frames.find((line) => line.includes('/') && !line.includes('/run/flow-hook')) ?? '';
}

function isCalledByReader(): boolean {
  const library = /.*node_modules\/([^/]+)|\b(node):/.exec(findCaller())?.slice(1).join('');
  return library === undefined || READERS.test(library);
}
