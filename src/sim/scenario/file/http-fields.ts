/** The schema of `workload.http`. Its output is valid input, so that a scenario can be written back. */

import * as v from 'valibot';
import { type Json, mapTexts } from '../../../base/lib/json.ts';
import { joinWithOr } from '../../../base/lib/words.ts';
import type { HttpApi, HttpRoute } from '../http-api.ts';
import { removePlaceholders } from '../placeholders.ts';
import { listWrites, WORKLOAD_KINDS, type WorkloadKind } from '../workload.ts';
import { integer, matching, oneOf, text } from './scalars.ts';
import {
  choice,
  isMap,
  listOf,
  objectOf,
  optional,
  optionalWithUsualDefault,
  recordOf,
  required,
  type Schema,
  scalar,
} from './schema-builders.ts';
import { type ReportError, withCheck } from './with-check.ts';

const METHODS = ['GET', 'PUT', 'POST', 'PATCH', 'DELETE'] as const;

/** No route describes a compare-and-set. */
const HTTP_KINDS = WORKLOAD_KINDS.filter((kind) => !listWrites(kind).includes('cas'));

/** One item, or a list of at least one. The result is a list. */
function alternatives<const Item extends Schema>(item: Item, allowed: string) {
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
const body = scalar<Json>(
  (input) =>
    typeof input === 'string' || isMap(input) || Array.isArray(input) ? (input as Json) : undefined,
  {
    allowed: 'a text, or a map or list to send as JSON',
    json: {
      anyOf: [
        { type: 'string' },
        { type: 'object' },
        { type: 'array', items: { anyOf: [{ type: 'string' }, { type: 'integer' }, { type: 'object' }] } },
      ],
    },
  },
);
const headers = recordOf(
  v.pipe(text(0, 10_000), v.regex(/^[ -~]*$/, 'one line of ASCII characters')),
  'headers and their values',
  matching(/^[\w-]+$/, 'the name of a header'),
);

const responses = alternatives(
  withCheck(
    objectOf({
      status: optional(alternatives(integer(200, 599), 'a status'), 'status of the response'),
      body: optional(text(0, 10_000), 'its whole body, in which * stands for any text'),
      json: optional(recordOf(jsonScalar, 'paths and their values'), 'fields of its JSON body'),
      lacks: optional(text(1, 1000), 'field that its JSON body does not have'),
    }),
    ({ json = {}, ...others }, reportError) => {
      if (Object.keys({ ...json, ...others }).length === 0)
        reportError([], 'this would match every response', 'at least one of status, body, json and lacks');
    },
  ),
  '{ status, body, json, lacks }',
);

function routeFields(method: (typeof METHODS)[number]) {
  return {
    method: optional(oneOf(METHODS), 'method of the request', method),
    path: required(
      matching(/^\/[!-~]*$/, "a percent-encoded path without a host, such as '/kv/{key}'"),
      'its path and query',
    ),
    headers: optional(headers, 'its headers'),
    body: optional(body, 'its body'),
    ok: optional(responses, 'response of a success; by default any 2xx but 202'),
    refused: optional(responses, 'response after which the operation certainly has no effect'),
  };
}

/** Returns a check that a request has these placeholders, and no others. */
function checkPlaceholders(
  ...needed: readonly string[]
): (route: HttpRoute, reportError: ReportError) => void {
  return ({ path, headers, body, value }, reportError) => {
    const ownHeaders = mapTexts(headers, removePlaceholders);
    const found: readonly string[] = JSON.stringify([path, ownHeaders, body]).match(/\$?\{\w+\}/g) ?? [];
    const stray = found.find((name) => !needed.includes(name));
    // A read may fetch all keys, and pick its own from the response.
    const absent = needed.find((name) => !found.includes(name) && !value?.includes(name));
    if (stray !== undefined) reportError([], `this request cannot have ${stray}`, joinWithOr(needed));
    else if (absent !== undefined)
      reportError([], `the request has no ${absent}`, `'${absent}', in quotes, in its path, headers or body`);
  };
}

const hasKey = checkPlaceholders('{key}');
const hasKeyAndValue = checkPlaceholders('{key}', '{value}');
const missing = optionalWithUsualDefault(responses, 'response for a key without a value', { status: 404 });
const exists = optional(responses, 'response for a key that has a value', { status: 409 });
const value = optional(
  matching(/^[^$][\s\S]*$/, "a path into the JSON body, such as data.value, or '{value}' for the whole body"),
  'place of the value in the response; a baseline learns it',
);

export const httpField = objectOf({
  headers: optional(headers, 'headers of every request'),
  read: required(withCheck(objectOf({ ...routeFields('GET'), value, missing }), hasKey), 'reads {key}'),
  put: required(withCheck(objectOf(routeFields('PUT')), hasKeyAndValue), 'writes {value} to {key}'),
  create: optional(
    withCheck(objectOf({ ...routeFields('POST'), exists }), hasKeyAndValue),
    'writes only if the key has no value',
  ),
  update: optional(
    withCheck(objectOf({ ...routeFields('PUT'), missing }), hasKeyAndValue),
    'writes only if the key has a value',
  ),
  delete: optional(withCheck(objectOf({ ...routeFields('DELETE'), missing }), hasKey), 'deletes {key}'),
});

/** Checks that `http` describes every operation of the workload. */
export function checkHttpWorkload(
  { kind, http, adapter }: Readonly<{ kind: WorkloadKind; http?: HttpApi; adapter?: string }>,
  reportError: ReportError,
): void {
  if (http === undefined) return;
  const path = ['workload', 'http'];
  const absent = listWrites(kind).filter((name) => name === 'cas' || http[name] === undefined);
  if (adapter !== undefined) reportError(path, 'http and adapter exclude each other', 'one of them');
  else if (!HTTP_KINDS.includes(kind))
    reportError(
      path,
      `http cannot describe the workload ${kind}`,
      `an adapter, or the kind ${joinWithOr(HTTP_KINDS)}`,
    );
  else if (absent.length > 0)
    reportError(
      path,
      `the workload ${kind} needs more routes`,
      `http with ${absent.join(', ')}, or the kind registers`,
    );
}
