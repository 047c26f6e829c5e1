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

type Members = Record<string, unknown>;
type Replacer = (this: Members, name: string, value: unknown) => unknown;

/**
 * `JSON.stringify` for data of any depth. Its own limit is the stack, which differs between versions of Node.
 * @param maxDepth needed if the data may be endless, as through a getter
 */
export function stringifyDeep(data: unknown, replacer?: Replacer, maxDepth = Infinity): string {
  try {
    return JSON.stringify(data, replacer);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  let json = '';
  /** What remains to be written, last first. A string is finished text. */
  const pending = [toPart({ '': data }, '', 1, replacer)];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    if (typeof next === 'string') {
      json += next;
      continue;
    }
    const { members, depth } = next;
    if (depth > maxDepth) throw new RangeError('the value is nested too deeply, or contains itself');
    const isArray = Array.isArray(members);
    const parts = (isArray ? Array.from(members.keys(), String) : Object.keys(members))
      .map((name) => ({ name, part: toPart(members, name, depth + 1, replacer) }))
      .filter(({ part }) => isArray || part !== undefined);
    json += isArray ? '[' : '{';
    pending.push(isArray ? ']' : '}');
    for (const [index, { name, part }] of [...parts.entries()].reverse())
      pending.push(part ?? 'null', `${index > 0 ? ',' : ''}${isArray ? '' : `${JSON.stringify(name)}:`}`);
  }
  return json;
}

/** Returns the JSON of a member, or else the array or object that remains to be written. */
function toPart(
  holder: Members,
  name: string,
  depth: number,
  replacer: Replacer | undefined,
): string | { readonly members: Members; readonly depth: number } | undefined {
  const { toJSON } = Object(holder[name]) as Members;
  const plain: unknown = typeof toJSON === 'function' ? toJSON.call(holder[name], name) : holder[name];
  const value = replacer ? replacer.call(holder, name, plain) : plain;
  const isBoxed = value instanceof String || value instanceof Number || value instanceof Boolean;
  return typeof value !== 'object' || value === null || isBoxed
    ? JSON.stringify(value)
    : { members: value as Members, depth };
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
