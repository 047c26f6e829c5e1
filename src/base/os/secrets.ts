/**
 * The masker of this process. Loading services tells it their secrets, and the terminal, `writeFile` and the folder
 * of a run pass all text through it. Until then it changes nothing, so the values of the store stay as they are.
 */
import { mapTexts, tryParseJson } from '../lib/json.ts';
import { Masker } from './masker.ts';

/** The group is set for the name of a field. */
const JSON_STRING = /"[^"\\]*(?:\\.[^"\\]*)*"(\s*:)?/g;

let masker: Masker | undefined;

export function addSecrets(secrets: readonly string[]): void {
  masker ??= new Masker();
  for (const secret of secrets) masker.add(secret);
}

export function maskText(text: string): string {
  return masker?.mask(text) ?? text;
}

/** Returns a copy of plain data with its strings masked. Use it before they are escaped, wrapped or compressed. */
export function maskSecrets<Data>(data: Data): Data {
  if (masker === undefined) return data;
  const known = new Map<string, string>();
  return mapTexts(data, (text) => {
    const masked = known.get(text) ?? maskText(text);
    known.set(text, masked);
    return masked;
  });
}

/** Masks whole lines of output. JSON and JSON Lines stay valid, and keep their numbers and the names of their fields. */
export function maskOutput(text: string): string {
  if (masker === undefined) return text;
  const isJson = (part: string): boolean => /^[[{]/.test(part) && tryParseJson(part) !== undefined;
  if (!isJson(text) && !text.trimEnd().split('\n').every(isJson)) return maskText(text);
  return text.replace(JSON_STRING, (literal, colon: string | undefined) =>
    colon === undefined ? JSON.stringify(maskText(JSON.parse(literal))) : literal,
  );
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
