/** What the schemas of all transports share: patterns of responses, and placeholders in requests. */

import * as v from 'valibot';
import { type Json, mapTexts } from '../../../base/lib/json.ts';
import { joinWithAnd, joinWithOr } from '../../../base/lib/words.ts';
import { matching, oneOf, text } from '../../../scenario/fields/scalars.ts';
import type { Schema } from '../../../scenario/fields/schema-builders.ts';
import {
  choice,
  isMap,
  listOf,
  objectOf,
  optional,
  recordOf,
  required,
  scalar,
} from '../../../scenario/fields/schema-builders.ts';
import { type ReportError, withCheck } from '../../../scenario/fields/with-check.ts';
import { KEY_WORKLOADS } from '../../../sim/workloads/single-keys.ts';
import { isAtomicKind, listWrites, type WorkloadKind } from '../../../sim/workloads/workload-plan.ts';
import { removePlaceholders } from '../../plan/placeholders.ts';
import { canMissKey, GRPC_STATUSES, listApis, ROUTE_NAMES, type Routes } from '../../plan/store-api.ts';

export const ROUTE_HELP = {
  read: 'reads {key}',
  put: 'writes {value} to {key}',
  create: 'writes only if the key has no value',
  update: 'writes only if the key has a value',
  delete: 'deletes {key}',
  cas: 'writes only if the key has the value {expected}',
} as const;

/** One item, or a list of at least one. The result is a list. */
export function alternatives<const Item extends Schema>(item: Item, allowed: string) {
  const one = v.pipe(
    item,
    v.transform((value: v.InferOutput<Item>) => [value]),
  );
  const list = listOf(item, `a list with at least one item, each ${allowed}`, 1);
  return choice(`${allowed}, or a list of them`, [one, list], (input) => (Array.isArray(input) ? list : one));
}

const jsonScalar = scalar<Json>(
  (input) => (isMap(input) || Array.isArray(input) ? undefined : (input as Json)),
  {
    allowed:
      'a text, a whole number, true, false or null; name a nested field by its path, such as error.code',
    json: { anyOf: ['string', 'integer', 'boolean', 'null'].map((type) => ({ type })) },
  },
);
export const headerFields = recordOf(
  v.pipe(text(0, 10_000), v.regex(/^[ -~]*$/, 'one line of ASCII characters')),
  'headers and their values',
  matching(/^[\w-]+$/, 'the name of a header'),
);

export const valuePlace = optional(
  matching(/^[^$][\s\S]*$/, "a path into the JSON body, such as data.value, or '{value}' for the whole body"),
  'place of the value in the response; a baseline learns it',
);

const conditions = {
  body: optional(text(0, 10_000), 'its whole body, in which * stands for any text'),
  json: optional(recordOf(jsonScalar, 'paths and their values'), 'fields of its JSON body'),
  lacks: optional(text(1, 1000), 'field that its JSON body does not have'),
};

const anyStatus = scalar<number | string>(
  (input) => (typeof input === 'number' ? input : GRPC_STATUSES.find((name) => name === input)),
  {
    allowed: 'a number, or the name of a status of gRPC',
    json: { anyOf: [{ type: 'integer' }, { type: 'string' }] },
  },
);

export const responsesField = listOf(
  withCheck(
    objectOf({
      to: required(oneOf(ROUTE_NAMES), 'route whose response this is'),
      status: optional(alternatives(anyStatus, 'a status'), 'status of the response; by default any success'),
      ...conditions,
      means: required(
        oneOf(['ok', 'missing', 'error']),
        'a success, a key without a value, or an unknown outcome',
      ),
    }),
    ({ to, means, json = {}, ...others }, reportError) => {
      if (Object.keys({ ...json, ...others }).length === 0)
        reportError([], 'this would match every response', 'at least one of status, body, json and lacks');
      if (means === 'missing' && !canMissKey(to))
        reportError(['means'], `a ${to} does not fail by a missing key`, 'ok or error');
    },
  ),
  'a list of { to, body, means }',
);

export function responsesOf(status: v.GenericSchema<unknown, number | string> | undefined) {
  const fields: typeof conditions = {
    ...(status && { status: optional(alternatives(status, 'a status'), 'status of the response') }),
    ...conditions,
  };
  const names = Object.keys(fields);
  const pattern = withCheck(objectOf(fields), ({ json = {}, ...others }, reportError) => {
    if (Object.keys({ ...json, ...others }).length === 0)
      reportError([], 'this would match every response', `at least one of ${joinWithAnd(names)}`);
  });
  return alternatives(pattern, `{ ${names.join(', ')} }`);
}

const NEEDED_PLACEHOLDERS: Readonly<Record<keyof Routes | 'shell', readonly string[]>> = {
  shell: [],
  read: ['{key}'],
  delete: ['{key}'],
  put: ['{key}', '{value}'],
  create: ['{key}', '{value}'],
  update: ['{key}', '{value}'],
  cas: ['{key}', '{value}', '{expected}'],
};
const TARGET_PLACEHOLDERS = ['{host}', '{port}', '{index}', '{address}'];

/** Checks that the texts of a request have the placeholders that it needs, and no unknown ones. */
export function checkRequestPlaceholders(
  route: keyof typeof NEEDED_PLACEHOLDERS,
  request: unknown,
  valuePlace: string | undefined,
  reportError: ReportError,
): void {
  const needed = NEEDED_PLACEHOLDERS[route];
  const allowed = [
    ...needed,
    ...(needed.includes('{value}') ? ['{length}'] : []),
    ...TARGET_PLACEHOLDERS,
    ...(route === 'shell' ? [] : ['{client}', '{sequence}']),
  ];
  const texts = JSON.stringify(mapTexts(request, removePlaceholders));
  // In the script of a shell, `${NAME}` is a variable.
  const found: readonly string[] =
    texts.replace(/sh -c .*/, (script) => script.replace(/\$\{[A-Z\d_]+\}/g, '')).match(/\$?\{\w+\}/g) ?? [];
  const stray = found.find((name) => !allowed.includes(name));
  // A read may fetch all keys, and pick its own from the response.
  const absent = needed.find((name) => !found.includes(name) && !valuePlace?.includes(name));
  if (stray !== undefined) reportError([], `this request cannot have ${stray}`, joinWithOr(allowed));
  else if (absent !== undefined)
    reportError(
      [],
      `the request has no ${absent}`,
      `a text in quotes with ${absent}${route === 'read' ? ", or value: 'kv.{key}' if the response has all keys in its field kv" : ''}`,
    );
}

/** Checks that one transport is stated, and that it describes every operation of the workload. */
export function checkRoutes(
  workload: Parameters<typeof listApis>[0] & { readonly kind: WorkloadKind; readonly adapter?: string },
  reportError: ReportError,
): void {
  const { kind, adapter } = workload;
  const [api, other] = listApis(workload);
  if (api === undefined) return;
  const { field } = api;
  const path = ['workload', field];
  const writes = listWrites(kind);
  const absent = [...new Set([...writes, ...(writes[0] === 'cas' ? (['create'] as const) : [])])].filter(
    (name) => !api[name],
  );
  if ((other ?? adapter) !== undefined)
    reportError(path, `${field} and ${other?.field ?? 'adapter'} exclude each other`, 'one of them');
  else if (isAtomicKind(kind))
    reportError(
      path,
      `${field} cannot describe the workload ${kind}`,
      `an adapter, or the kind ${joinWithOr(Object.keys(KEY_WORKLOADS))}`,
    );
  else if (absent.length > 0)
    reportError(
      path,
      `the workload ${kind} needs more routes`,
      `${field} with ${absent.join(', ')}, or the kind registers`,
    );
}
