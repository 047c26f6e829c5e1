/**
 * The reader of `.env` files. They have no standard, and two dialects matter: that of `node --env-file`, which takes
 * values literally, and that of Compose, which has escapes and references. A line that assigns nothing is skipped.
 */
import { createEnvQuota, interpolate, type LookUp } from './interpolate.ts';

/** Each matches a name, and then a value with its quotes or one without. */
const NODE_ASSIGNMENT =
  /^[^\S\n]*(?:export[ \t]+)?([^\s#=][^\n=]*)=[ \t]*(?:("[^"]*"|'[^']*'|`[^`]*`)|(["'`][^\n]*|[^#\n]*))/gm;
const COMPOSE_ASSIGNMENT =
  /^[^\S\n]*(?:export[ \t]+)?([\p{L}\p{N}_.[\]-]+)[^\S\n]*(?:$|[=:][^\S\n]*(?:("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*')|([^\n]*)))/gmsu;

const ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  $: '$$',
  '"': '"',
  '\\': '\\',
};

function listAssignments(text: string, pattern: RegExp): Iterable<RegExpMatchArray> {
  return text.replace(/\r\n?/g, '\n').matchAll(pattern);
}

export function parseNodeEnv(text: string): ReadonlyMap<string, string> {
  const variables = new Map<string, string>();
  for (const [, name = '', quoted, bare = ''] of listAssignments(text, NODE_ASSIGNMENT)) {
    const value = quoted?.slice(1, -1) ?? bare.trim();
    variables.set(name.trim(), quoted?.startsWith('"') ? value.replaceAll('\\n', '\n') : value);
  }
  return variables;
}

/** A reference is resolved by `outer`, or else by the file's own variables, or else by `fallback`. */
export function parseComposeEnv(text: string, outer: LookUp, fallback?: LookUp): ReadonlyMap<string, string> {
  const variables = new Map<string, string>();
  const expansion = createEnvQuota();
  const lookUp: LookUp = (name) => outer(name) ?? variables.get(name) ?? fallback?.(name);
  for (const [, name = '', quoted, bare] of listAssignments(text, COMPOSE_ASSIGNMENT)) {
    const template = quoted === undefined ? bare?.split(' #', 1)[0]?.trim() : unquote(quoted);
    const value = template === undefined ? outer(name) : interpolate(template, lookUp, undefined, expansion);
    if (value !== undefined) variables.set(name, value);
  }
  return variables;
}

/** Returns the numbers of the lines that are no comments, and that `parseNodeEnv` skips wholly or after a closing quote. */
export function listSkippedLines(text: string): readonly number[] {
  const rest = text
    .replace(/\r\n?/g, '\n')
    .replace(NODE_ASSIGNMENT, (assignment) => assignment.replace(/[^\n]+/g, ''));
  return rest.split('\n').flatMap((line, index) => (/^\s*(?:#|$)/.test(line) ? [] : index + 1));
}

/** In the result, a literal dollar sign is `$$`. */
function unquote(quoted: string): string {
  const text = quoted.slice(1, -1);
  if (quoted.startsWith("'")) return text.replaceAll("\\'", "'").replaceAll('$', () => '$$');
  return text.replace(/\\(.)/g, (sequence, letter: string) => ESCAPES[letter] ?? sequence);
}
