/** Reads JSON Schemas to a bounded size. Any part of one may have a wrong type, or contain itself. */
import { sample } from 'openapi-sampler';
import { isObject, isScalar, type Scalar, type Schema } from '../description.ts';

/** Of each operation. What lies beyond is left out. */
const MAX_KEYS = 5000;
const MAX_PARTS = 10;
const MAX_DEPTH = 5;
export const MAX_VALUE_LENGTH = 1000;
const MAX_EXAMPLES = 4;

export type Node = Readonly<Record<string, unknown>>;

export function toObject(value: unknown): Node {
  return isObject(value) ? value : {};
}

export function toList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export function findExample({ example, examples, 'x-example': older }: Node): unknown {
  return example ?? older ?? toList(examples)[0] ?? toObject(Object.values(toObject(examples))[0])['value'];
}

export class SchemaReader {
  readonly #onCircle: (reference: string) => void;
  #leftCount = MAX_KEYS;

  constructor(onCircle: (reference: string) => void) {
    this.#onCircle = onCircle;
  }

  /** @param outerExample its part of the example of what contains it */
  read(given: unknown, outerExample: unknown, parents: readonly unknown[] = []): Schema {
    const node = this.#flatten(given, 0);
    const { type: types, properties, required, items, format, contentMediaType } = node;
    const example = outerExample ?? findExample(node);
    const type =
      [types].flat().find((name) => name !== 'null') ?? (Array.isArray(example) ? 'array' : typeof example);
    const within = [...parents, properties];
    if (parents.length >= MAX_DEPTH || (isObject(properties) && parents.includes(properties)))
      return { kind: 'object', fields: [] };
    if (type === 'file' || format === 'binary' || contentMediaType === 'application/octet-stream')
      return { kind: 'file' };
    if (type === 'array' || isObject(items))
      return { kind: 'list', item: this.read(items, toList(example)[0], within) };
    if (type !== 'object' && !isObject(properties)) return readScalar(node, type, example);
    const known = toObject(properties);
    const fields = Object.keys({ ...known, ...(!isObject(properties) && toObject(example)) }).flatMap(
      (name) => {
        if (this.#leftCount <= 0 || toObject(known[name])['readOnly'] === true) return [];
        return [
          {
            name,
            isRequired: toList(required).includes(name),
            schema: this.read(known[name], toObject(example)[name], within),
          },
        ];
      },
    );
    return { kind: 'object', fields };
  }

  /** Merges the parts of `allOf`, and the first choice that is not null. */
  #flatten(given: unknown, depth: number): Node {
    const node = toObject(given);
    const { allOf, oneOf, anyOf, $ref } = node;
    if (this.#leftCount <= 0) return {};
    this.#leftCount -= 1 + Object.keys(node).length + Object.keys(toObject(node['properties'])).length;
    if (typeof $ref === 'string' && $ref.startsWith('#')) this.#onCircle($ref);
    if (this.#leftCount <= 0 || depth > MAX_DEPTH) return node;
    const choices = toList(oneOf ?? anyOf).filter((choice) => toObject(choice)['type'] !== 'null');
    const parts = [
      ...[...toList(allOf).slice(0, MAX_PARTS), ...choices.slice(0, 1)].map((part) =>
        this.#flatten(part, depth + 1),
      ),
      node,
    ];
    const lists = [...new Set(parts.map(({ properties }) => properties))].filter(isObject);
    return Object.assign({}, ...parts, {
      required: parts.flatMap(({ required }) => toList(required)),
      properties: lists.length > 1 ? Object.assign({}, ...lists) : lists[0],
    });
  }
}

function readScalar(node: Node, type: unknown, example: unknown): Schema {
  const kind = type === 'integer' || type === 'number' ? 'number' : type === 'boolean' ? type : 'string';
  // Generators give the name of the type as an example.
  const isUsable = (value: unknown): value is Scalar =>
    isScalar(value) && value !== 'string' && value !== '' && `${value}`.length <= MAX_VALUE_LENGTH;
  const given = [node['const'], example, node['default'], ...toList(node['enum']).slice(0, MAX_EXAMPLES)];
  // The written value follows the converted one, since the declared type may be what is wrong.
  const examples = [...new Set(given.filter(isUsable).flatMap((value) => [convert(value, type), value]))];
  const isBound = (name: string, value: unknown): boolean =>
    name === 'pattern' || name === 'format'
      ? typeof value === 'string' && !/\{[\d,]*\d{3}|\)\{/.test(value)
      : /^(?:exclusive)?m(?:in|ax)(?:imum|Length)$/i.test(name) &&
        isScalar(value) &&
        (name !== 'minLength' || Number(value) <= MAX_VALUE_LENGTH);
  const rules = Object.entries(node).filter(([name, value]) => isBound(name, value));
  const format = typeof node['format'] === 'string' ? node['format'] : undefined;
  try {
    const value =
      rules.length > 0
        ? sample({ ...Object.fromEntries(rules), type: kind }, { enablePatterns: true, quiet: true })
        : undefined;
    const isGuessed = kind === 'string' && type !== kind && examples.length + rules.length === 0;
    return { kind, examples, format, isGuessed, sample: isUsable(value) ? value : undefined };
  } catch {
    // The pattern has a syntax that the library does not know.
    return { kind, examples, format };
  }
}

/** Gives an example its declared type. People quote numbers, and YAML reads `password: 123456` as one. */
function convert(value: Scalar, type: unknown): Scalar {
  const text = `${value}`;
  if (type === 'string') return text;
  if (type === 'boolean' && (text === 'true' || text === 'false')) return text === 'true';
  const isNumber = (type === 'number' || type === 'integer') && /^-?\d{1,15}(?:\.\d+)?$/.test(text);
  return isNumber ? Number(text) : value;
}
