/** Reads the operations of a description whose references are resolved. Any part of it may have a wrong type, or contain itself. */

import { type Encoding, type Field, isObject, isScalar, type Operation, type Style } from '../description.ts';
import { encodeText } from '../step.ts';
import { findExample, MAX_VALUE_LENGTH, type Node, SchemaReader, toList, toObject } from './schemas.ts';

const METHODS = ['get', 'post', 'put', 'patch', 'delete'];
const ENCODINGS: readonly (readonly [Encoding, RegExp])[] = [
  ['json', /json|\*/],
  ['form', /urlencoded/],
  ['multipart', /multipart/],
];

export function readOperations(
  paths: unknown,
  consumes: unknown,
  warn: (problem: string) => void,
): readonly Operation[] {
  const onCircle = (reference: string): void => warn(`the reference ${reference} forms a circle`);
  return Object.entries(toObject(paths)).flatMap(([path, item]) => {
    const { $ref, parameters, servers } = toObject(item);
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
      const types = Object.keys(toObject(toObject(operation['requestBody'])['content']));
      if (types.length > 0 && !ENCODINGS.some(([, type]) => type.test(`${types}`)))
        warn(
          `${method.toUpperCase()} ${template} gets no body, since ${types.join(' or ')} is not supported`,
        );
      return readOperation(
        method,
        template,
        { consumes, servers, ...operation, parameters: all },
        new SchemaReader(onCircle),
      );
    });
  });
}

function readOperation(method: string, path: string, node: Node, reader: SchemaReader): Operation {
  const { operationId, parameters, requestBody, responses, consumes, servers } = node;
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
              schema: reader.read(
                toObject(Object.values(toObject(one['content']))[0] ?? one)['schema'] ?? one,
                findExample(one),
              ),
              style: readStyle(one),
            },
          ]
        : [],
    );
  };
  const [declared, form, parts] = [listFields('path'), listFields('formData'), listFields('body')];
  const bodies: readonly Body[] = [
    ...readBodies(requestBody, reader),
    // Swagger allows one body parameter, so several are meant as the fields of one object.
    ...(parts.length > 1 ? [{ encoding: 'json', body: { kind: 'object', fields: parts } } as const] : []),
    ...parts.map(({ schema }) => ({ encoding: 'json' as const, body: schema })),
    ...(form.length === 0
      ? []
      : [
          {
            encoding: toList(consumes).includes('multipart/form-data') ? 'multipart' : 'form',
            body: { kind: 'object', fields: form },
          } as const,
        ]),
  ];
  const { encoding = 'json', body, mediaType } = bodies[0] ?? {};
  return {
    method: method.toUpperCase(),
    path,
    id: typeof operationId === 'string' ? operationId : undefined,
    basePath: toList(servers).map(toBasePath)[0],
    mediaType,
    parameters: {
      cookie: listFields('cookie'),
      path: [...path.matchAll(/\{([^{}]+)\}/g)].map(([, name = '']) => ({
        name,
        isRequired: true,
        schema: { kind: 'string', examples: [] },
        ...declared.find((field) => field.name === name),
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

type Body = Pick<Operation, 'body' | 'encoding' | 'mediaType'>;

function readBodies(requestBody: unknown, reader: SchemaReader): readonly Body[] {
  const contents = Object.entries(toObject(toObject(requestBody)['content']));
  return ENCODINGS.flatMap(([encoding, type]) => {
    const [name, content] = contents.find(([one]) => type.test(one)) ?? [];
    if (name === undefined) return [];
    const { schema = { type: 'object' }, encoding: styles } = toObject(content);
    const body = reader.read(schema, findExample(toObject(content)));
    const withStyle = (field: Field): Field => {
      const own = toObject(toObject(styles)[field.name]);
      // Without a style, a form has an object as JSON.
      const isJson = !('style' in own || 'explode' in own) && field.schema.kind === 'object';
      return { ...field, style: isJson ? 'json' : readStyle(own) };
    };
    return {
      encoding,
      body:
        encoding === 'form' && body.kind === 'object'
          ? { ...body, fields: body.fields.map(withStyle) }
          : body,
      mediaType: /^[\w.-]+\/[\w.-]+\+json$/.test(name) ? name : undefined,
    };
  });
}

function readStyle(parameter: Node): Style {
  const { name, in: place, content } = parameter;
  const { style = place === 'path' || place === 'header' ? 'simple' : 'form', explode = style === 'form' } =
    parameter;
  if (content !== undefined) return 'json';
  if (style === 'deepObject') return 'deep';
  if (style === 'form' && explode === true) return 'spread';
  const separator = style === 'spaceDelimited' ? ' ' : style === 'pipeDelimited' ? '|' : ',';
  const prefix =
    style === 'label' ? '.' : style === 'matrix' && isScalar(name) ? `;${encodeText(name)}=` : '';
  return { prefix, separator, afterKey: explode === true ? '=' : separator };
}

export function toBasePath(server: unknown): string {
  const { url, variables } = toObject(server);
  const filled = (typeof url === 'string' ? url : '').replaceAll(
    /\{(\w+)\}/g,
    (_, name) => `${[toObject(toObject(variables)[name])['default']].find(isScalar)}`,
  );
  const segments = filled.replace(/^(?:\w+:)?\/\/[^/]*/, '').split('/');
  return segments.flatMap((segment) => (/^\w[\w.~-]*$/.test(segment) ? [`/${segment}`] : [])).join('');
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
