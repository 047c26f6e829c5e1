/**
 * The masker of this process. Loading services tells it their secrets, and the terminal, `writeFile` and the folder
 * of a run pass all text through it. Until then it changes nothing, so the values of the store stay as they are.
 */
import { hashText } from '../lib/hash.ts';
import { mapTexts, tryParseJson } from '../lib/json.ts';
import { memoize } from '../lib/memoize.ts';
import { removeTerminalCodes } from '../lib/terminal-codes.ts';
import { KEY_TAG, MASK, Masker, maskLabelled, SECRET_FIELD } from './masker.ts';

/** The group is set for the name of a field. */
const JSON_STRING = /"[^"\\]*(?:\\.[^"\\]*)*"(\s*:\s*)?/g;

const FINAL_TAG = new RegExp(`${KEY_TAG}$`);

let masker: Masker | undefined;
/** The longest come first, since one may contain another. */
let credentials: readonly string[] = [];

/** @param newCredentials those of `secrets` that `listCredentials` returns */
export function addSecrets(secrets: readonly string[], newCredentials: readonly string[] = []): void {
  credentials = [...new Set([...credentials, ...newCredentials])].sort((a, b) => b.length - a.length);
  masker ??= new Masker();
  for (const secret of secrets) masker.add(secret);
}

export function maskText(text: string): string {
  return masker?.mask(text) ?? text;
}

/** Writes line breaks as JSON does, so that a value cannot forge a line. A secret that has any is masked first. */
export function toOneLine(text: string): string {
  if (!/[\n\r]/.test(text)) return text;
  return maskText(text).replaceAll('\n', '\\n').replaceAll('\r', '\\r');
}

export function hasCredential(text: string): boolean {
  return credentials.some((credential) => text.includes(credential));
}

/** Returns a key of `race` as version 0.4.0 printed it. Files of accepted keys still have that form. */
export function toLegacyKey(key: string): string {
  return maskLabelled(credentials.reduce((rest, credential) => rest.replaceAll(credential, MASK), key));
}

/** Masks a text that identifies something. If that changes it, a tag keeps it distinct: `POST /*** [5d41402a]`. */
export function maskKey(key: string, masked = maskText(key)): string {
  return masked === key || hasKeyTag(key) ? key : masked.trimEnd() + getKeyTag(key);
}

export function hasKeyTag(key: string): boolean {
  return key.includes(MASK) && FINAL_TAG.test(key);
}

export function removeKeyTag(key: string): string {
  return hasKeyTag(key) ? key.replace(FINAL_TAG, '') : key;
}

/** The result is the same for a key and for its masked form. */
export function getKeyTag(key: string): string {
  if (hasKeyTag(key)) return key.slice(removeKeyTag(key).length);
  return ` [${(hashText(key.trim(), 0) >>> 0).toString(16).padStart(8, '0')}]`;
}

/** Returns the first `length` characters in masked form. A secret that the cut divides is masked too. */
export function maskStart(text: string, length: number): string {
  const [start, whole] = [maskText(text.slice(0, length)), maskText(text)];
  let end = 0;
  while (end < start.length && start[end] === whole[end]) end += 1;
  return end === start.length ? start : start.slice(0, end) + MASK;
}

/**
 * Returns a copy of plain data with its strings masked. Use it before they are escaped, wrapped or compressed.
 * Traces and reports repeat most of their strings. Results are kept for one call only, since secrets may be added.
 */
export function maskSecrets<Data>(data: Data): Data {
  return masker === undefined ? data : mapTexts(data, memoize(maskColoured));
}

/** The colours stay unless one divides a secret. */
function maskColoured(text: string): string {
  const [masked, plain] = [maskText(text), removeTerminalCodes(text)];
  return plain === text || removeTerminalCodes(masked) === maskText(plain) ? masked : maskText(plain);
}

/** Masks whole lines of output. JSON and JSON Lines stay valid, and keep their numbers and the names of their fields. */
export function maskOutput(text: string): string {
  if (masker === undefined) return text;
  const isJson = (part: string): boolean => /^[[{]/.test(part) && tryParseJson(part) !== undefined;
  return isJson(text) || text.trimEnd().split('\n').every(isJson) ? maskJson(text) : maskText(text);
}

/** Masks valid JSON, or whole lines of it. */
export function maskJson(json: string): string {
  if (masker === undefined) return json;
  const mask = memoize((value: string) => maskText(removeTerminalCodes(value)));
  return mapJsonStrings(json, (value, field) =>
    value !== '' && SECRET_FIELD.test(field) ? MASK : mask(value),
  );
}

/**
 * Returns a function that masks whole lines of one history. A checker compares values, so equal strings must stay equal,
 * in whichever field, and distinct strings distinct. Each masked string therefore gets a number.
 */
export function createHistoryMask(): (lines: string) => string {
  const numbers = new Map<string, number>();
  const mask = (value: string): string => {
    const masked = maskText(value);
    if (!masked.includes(MASK)) return value;
    return `${masked} [${numbers.getOrInsert(value, numbers.size + 1)}]`;
  };
  return (lines) => (masker === undefined ? lines : mapJsonStrings(lines, mask));
}

/** @param change gets each string that is a value, and the name of its field, which is empty in a list */
function mapJsonStrings(json: string, change: (value: string, field: string) => string): string {
  let field = { name: '', end: 0 };
  return json.replace(JSON_STRING, (literal, colon: string | undefined, at: number) => {
    if (colon !== undefined) {
      field = { name: literal.slice(1, -colon.length - 1), end: at + literal.length };
      return literal;
    }
    const hasEscapes = literal.includes('\\');
    const value: string = hasEscapes ? JSON.parse(literal) : literal.slice(1, -1);
    const changed = change(value, at === field.end ? field.name : '');
    return changed === value && !hasEscapes ? literal : JSON.stringify(changed);
  });
}

/** Masks what a test runner prints of an error and of its causes, and throws the error. */
export function throwMasked(error: unknown): never {
  const seen = new Set<unknown>();
  for (
    let one = error;
    typeof one === 'object' && one !== null && !seen.has(one);
    one = Reflect.get(one, 'cause')
  ) {
    seen.add(one);
    for (const field of ['stack', 'message']) {
      const text: unknown = Reflect.get(one, field);
      if (typeof text === 'string' && maskText(text) !== text) Reflect.set(one, field, maskText(text));
    }
  }
  throw error;
}
