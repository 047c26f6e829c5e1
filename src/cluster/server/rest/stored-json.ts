/**
 * Moves stored values into and out of responses as text. A parsed value can take twenty times the memory of its
 * JSON, so a response that parsed many values could exhaust the heap.
 */

/** A stored value, which `formatJson` writes as it is. */
export class StoredJson {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  toString(): string {
    return this.#text;
  }
}

/** `JSON.stringify` for plain data that may contain `StoredJson`. */
export function formatJson(data: unknown): string {
  if (data instanceof StoredJson) return String(data);
  if (typeof data !== 'object' || data === null) return JSON.stringify(data) ?? 'null';
  if (Array.isArray(data)) return `[${data.map(formatJson).join()}]`;
  const members = Object.entries(data).filter(([, member]) => member !== undefined);
  return `{${members.map(([name, member]) => `${JSON.stringify(name)}:${formatJson(member)}`).join()}}`;
}

const VALUE_FIELD = '"value":';

/**
 * Parses the body of a node's own response, but leaves each field `value` as JSON text. Such a field is in the body
 * itself, or in an entry two levels below it. On the level between, `value` can only be a key of the store.
 */
export function parseKeepingValues(body: string): Record<string, unknown> {
  const values: string[] = [];
  let envelope = '';
  let copiedUpTo = 0;
  for (let index = 0, depth = 0; index < body.length;) {
    if (depth !== 2 && body.startsWith(VALUE_FIELD, index)) {
      const start = index + VALUE_FIELD.length;
      index = findEndOfValue(body, start);
      envelope += `${body.slice(copiedUpTo, start)}${values.push(body.slice(start, index)) - 1}`;
      copiedUpTo = index;
    } else {
      depth += getDepthChange(body[index]);
      index = skipToken(body, index);
    }
  }
  return JSON.parse(envelope + body.slice(copiedUpTo), (name, member: unknown) =>
    name === 'value' && typeof member === 'number' ? values[member] : member,
  );
}

/** Returns the index of the comma or brace that follows the value of a field. */
function findEndOfValue(json: string, start: number): number {
  let index = start;
  for (let depth = 0; index < json.length; index = skipToken(json, index)) {
    if (depth === 0 && (json[index] === ',' || json[index] === '}')) break;
    depth += getDepthChange(json[index]);
  }
  return index;
}

function getDepthChange(character: string | undefined): number {
  if (character === '{' || character === '[') return 1;
  return character === '}' || character === ']' ? -1 : 0;
}

/** Returns the index after the string or other character at `index`. */
export function skipToken(json: string, index: number): number {
  if (json[index] !== '"') return index + 1;
  let end = index + 1;
  while (end < json.length && json[end] !== '"') end += json[end] === '\\' ? 2 : 1;
  return end + 1;
}
