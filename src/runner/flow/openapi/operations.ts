/** Reads the operations of a description whose references are resolved. Any part of it may have a wrong type, or contain itself. */
import { sample } from 'openapi-sampler';
import {
  type Encoding,
  type Field,
  isObject,
  isScalar,
  type Operation,
  type Scalar,
  type Schema,
} from '../description.ts';

const METHODS = ['get', 'post', 'put', 'patch', 'delete'];
const ENCODINGS: readonly (readonly [Encoding, RegExp])[] = [
  ['json', /json|\*/],
  ['form', /urlencoded/],
  ['multipart', /multipart/],
];
/** Of each operation. What lies beyond is left out. */
const MAX_KEYS = 5000;
const MAX_PARTS = 10;
const MAX_DEPTH = 5;
const MAX_VALUE_LENGTH = 1000;
const MAX_EXAMPLES = 4;

type Node = Readonly<Record<string, unknown>>;

export function toObject(value: unknown): Node {
  return isObject(value) ? value : {};
}

export function toList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export function readOperations(
  paths: unknown,
  consumes: unknown,
  onCircle: (reference: string) => void,
): readonly Operation[] {
  return Object.entries(toObject(paths)).flatMap(([path, item]) => {
    const { $ref, parameters } = toObject(item);
    if (typeof $ref === 'string') onCircle($ref);
    return Object.entries(toObject(item)).flatMap(([method, operation]) => {
      if (
        !METHODS.includes(method) ||
        !isObject(operation) ||
        path.startsWith('x-') ||
        path.length > MAX_VALUE_LENGTH
      )
        return [];
      const all = [...toList(parameters), ...toList(operation['parameters'])];
      const template = path.replace(/^\/?/, '/').replaceAll(/(?<=\/):(\w+)/g, '{$1}');
      return readOperation(
        method,
        template,
        { consumes, ...operation, parameters: all },
        new SchemaReader(onCircle),
      );
    });
  });
}

function readOperation(method: string, path: string, node: Node, reader: SchemaReader): Operation {
  const { operationId, parameters, requestBody, responses, consumes } = node;
  const listFields = (place: string): readonly Field[] => {
    const own = toList(parameters)
      .map(toObject)
      .filter((one) => one['in'] === place);
    return [...new Map(own.map((one) => [one['name'], one]))].flatMap(([name, one]) =>
      typeof name === 'string'
        ? [
            {
              name,
              isRequired: one['required'] === true,
              schema: reader.read(one['schema'] ?? one, findExample(one)),
            },
          ]
        : [],
    );
  };
  const [declared, form] = [listFields('path'), listFields('formData')];
  const contents = Object.entries(toObject(toObject(requestBody)['content']));
  const bodies = [
    ...ENCODINGS.flatMap(([encoding, type]) =>
      contents
        .filter(([name]) => type.test(name))
        .slice(0, 1)
        .map(([, content]) => ({
          encoding,
          body: reader.read(
            toObject(content)['schema'] ?? { type: 'object' },
            findExample(toObject(content)),
          ),
        })),
    ),
    ...listFields('body').map(({ schema }) => ({ encoding: 'json' as const, body: schema })),
    ...(form.length === 0
      ? []
      : [
          {
            encoding: toList(consumes).includes('multipart/form-data') ? 'multipart' : 'form',
            body: { kind: 'object', fields: form },
          } as const,
        ]),
  ];
  const { encoding = 'json', body } = bodies[0] ?? {};
  return {
    method: method.toUpperCase(),
    path,
    id: typeof operationId === 'string' ? operationId : undefined,
    parameters: {
      path: [...path.matchAll(/\{([^{}]+)\}/g)].map(([, name = '']) => ({
        name,
        isRequired: true,
        schema: declared.find((field) => field.name === name)?.schema ?? { kind: 'string', examples: [] },
      })),
      query: listFields('query'),
      header: listFields('header').filter(({ name }) =>
        /^(?!authorization$|content-|accept$|cookie$|host$)[\w-]+$/i.test(name),
      ),
    },
    body: method === 'get' ? undefined : body,
    encoding:
      body?.kind === 'object' && body.fields.some(({ schema }) => schema.kind === 'file')
        ? 'multipart'
        : encoding,
    links: Object.values(toObject(responses)).flatMap((response) =>
      Object.values(toObject(toObject(response)['links'])).flatMap(readLink),
    ),
  };
}

function readLink(link: unknown): Operation['links'] {
  const { operationId: to, parameters } = toObject(link);
  return Object.entries(toObject(parameters)).flatMap(([name, expression]) => {
    const [start, ...keys] = typeof expression === 'string' ? expression.split('/') : [];
    return typeof to === 'string' && start === '$response.body#'
      ? [{ to, parameter: name.replace(/^(?:path|query)\./, ''), keys }]
      : [];
  });
}

function findExample({ example, examples, 'x-example': older }: Node): unknown {
  return example ?? older ?? toList(examples)[0] ?? toObject(Object.values(toObject(examples))[0])['value'];
}

class SchemaReader {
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
  const examples = [
    ...new Set([node['const'], example, node['default'], ...toList(node['enum']).slice(0, MAX_EXAMPLES)]),
  ].filter(isUsable);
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
    return { kind, examples, format, sample: isUsable(value) ? value : undefined };
  } catch {
    // The pattern has a syntax that the library does not know.
    return { kind, examples, format };
  }
}
