import { attempt } from './attempt.ts';
import { compareText } from './order.ts';

/** Any JSON value. */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** Serializes a value to JSON with sorted object keys, so that deeply equal values give the same string. */
export function canonicalJson(value: Json): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  if (isList(value)) return `[${value.map(canonicalJson).join(',')}]`;
  const members = Object.entries(value).sort(([a], [b]) => compareText(a, b));
  return `{${members.map(([name, member]) => `${JSON.stringify(name)}:${canonicalJson(member)}`).join(',')}}`;
}

/** Like `JSON.parse`, but returns undefined instead of throwing on invalid input. */
export function tryParseJson(text: string): unknown {
  return attempt(() => JSON.parse(text));
}

/** A type guard for JSON arrays. `Array.isArray` does not narrow a union that contains a readonly array. */
export function isList(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

/** Returns a copy of arrays and plain objects in which each string is changed. Other values stay as they are. */
export function mapTexts<Data>(data: Data, change: (text: string) => string): Data {
  if (typeof data === 'string') return change(data) as Data;
  if (Array.isArray(data)) return data.map((item: unknown) => mapTexts(item, change)) as Data;
  if (
    typeof data !== 'object' ||
    data === null ||
    ![Object.prototype, null].includes(Object.getPrototypeOf(data))
  )
    return data;
  return Object.fromEntries(
    Object.entries(data).map(([name, value]) => [name, mapTexts(value, change)]),
  ) as Data;
}

/** `JSON.stringify` for plain data of any depth. Its own limit is the stack, which differs between versions of Node. */
export function stringifyDeep(data: unknown): string {
  try {
    return JSON.stringify(data);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  let json = '';
  /** What remains to be written, last first. A string is finished text. */
  const pending: (string | { readonly value: unknown })[] = [{ value: data }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    if (typeof next === 'string') json += next;
    else if (typeof next.value !== 'object' || next.value === null) json += JSON.stringify(next.value);
    else {
      const isArray = Array.isArray(next.value);
      const members = Object.entries(next.value).filter(([, value]) => value !== undefined);
      json += isArray ? '[' : '{';
      pending.push(isArray ? ']' : '}');
      for (const [index, [name, value]] of [...members.entries()].reverse())
        pending.push({ value }, `${index > 0 ? ',' : ''}${isArray ? '' : `${JSON.stringify(name)}:`}`);
    }
  }
  return json;
}

/** Whether valid JSON has more than `maxDepth` arrays and objects inside each other. */
export function isDeeperThan(json: string, maxDepth: number): boolean {
  if (json.length <= 2 * maxDepth) return false;
  let isInString = false;
  for (let index = 0, depth = 0; index < json.length; index += 1) {
    const character = json[index];
    if (character === '"') isInString = !isInString;
    else if (isInString) index += character === '\\' ? 1 : 0;
    else if (character === ']' || character === '}') depth -= 1;
    else if ((character === '[' || character === '{') && ++depth > maxDepth) return true;
  }
  return false;
}
