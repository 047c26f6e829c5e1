import type { Json } from '../../../base/lib/json.ts';
import { integer, matching, oneOf } from '../../../scenario/fields/scalars.ts';
import {
  isMap,
  objectOf,
  optional,
  optionalWithUsualDefault,
  required,
  scalar,
} from '../../../scenario/fields/schema-builders.ts';
import { type ReportError, withCheck } from '../../../scenario/fields/with-check.ts';
import type { HttpRoute } from '../../plan/http-api.ts';
import type { Routes } from '../../plan/store-api.ts';
import {
  checkRequestPlaceholders,
  headerFields,
  ROUTE_HELP,
  responsesOf,
  valuePlace,
} from './route-fields.ts';

const METHODS = ['GET', 'PUT', 'POST', 'PATCH', 'DELETE'] as const;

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
const responses = responsesOf(integer(200, 599));

function routeFields(method: (typeof METHODS)[number]) {
  return {
    method: optional(oneOf(METHODS), 'method of the request', method),
    path: required(
      matching(/^\/[!-~]*$/, "a percent-encoded path without a host, such as '/kv/{key}'"),
      'its path and query',
    ),
    headers: optional(headerFields, 'its headers'),
    body: optional(body, 'its body'),
    ok: optional(responses, 'response of a success; by default any 2xx but 202'),
    refused: optional(responses, 'response after which the operation certainly has no effect'),
  };
}

function checkRoute(name: keyof Routes): (route: HttpRoute, reportError: ReportError) => void {
  return ({ path, headers, body, value }, reportError) =>
    checkRequestPlaceholders(name, [path, headers, body], value, reportError);
}

const missing = optionalWithUsualDefault(responses, 'response for a key without a value', { status: 404 });
const exists = optional(responses, 'response for a key that has a value', { status: 409 });
const mismatch = optional(responses, 'response for a key with another value', { status: 412 });

export const httpField = objectOf({
  headers: optional(headerFields, 'headers of every request'),
  read: required(
    withCheck(objectOf({ ...routeFields('GET'), value: valuePlace, missing }), checkRoute('read')),
    ROUTE_HELP.read,
  ),
  put: required(withCheck(objectOf(routeFields('PUT')), checkRoute('put')), ROUTE_HELP.put),
  create: optional(
    withCheck(objectOf({ ...routeFields('POST'), exists }), checkRoute('create')),
    ROUTE_HELP.create,
  ),
  update: optional(
    withCheck(objectOf({ ...routeFields('PUT'), missing }), checkRoute('update')),
    ROUTE_HELP.update,
  ),
  delete: optional(
    withCheck(objectOf({ ...routeFields('DELETE'), missing }), checkRoute('delete')),
    ROUTE_HELP.delete,
  ),
  cas: optional(withCheck(objectOf({ ...routeFields('PUT'), mismatch }), checkRoute('cas')), ROUTE_HELP.cas),
});
