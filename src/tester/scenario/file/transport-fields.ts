/** The schemas of `workload.tcp`, `workload.command` and `workload.grpc`. Their output is valid input. */

import * as v from 'valibot';
import type { Json } from '../../../base/lib/json.ts';
import { boolean, integer, matching, oneOf, text } from '../../../scenario/fields/scalars.ts';
import type { FieldSchemas, Schema } from '../../../scenario/fields/schema-builders.ts';
import {
  choice,
  isMap,
  objectOf,
  optional,
  required,
  scalar,
} from '../../../scenario/fields/schema-builders.ts';
import { withCheck } from '../../../scenario/fields/with-check.ts';
import type { GrpcRoute, ResponseRules, Routes, TextRoute } from '../../plan/store-api.ts';
import { GRPC_STATUSES } from '../../plan/store-api.ts';
import {
  alternatives,
  checkRequestPlaceholders,
  headerFields,
  ROUTE_HELP,
  responsesOf,
  valuePlace,
} from './route-fields.ts';

const line = text(1, 10_000);

export const framingFields = {
  greeting: optional(
    integer(0, 10_000),
    'lines before the first request, with the prompt; a baseline learns it',
  ),
  prompt: optional(
    matching(/^.*[^\s*].*$/, 'a line of text'),
    'prompt, in which * stands for a word; a baseline learns it',
  ),
  end: optional(oneOf(['line', 'prompt', 'pause']), 'what ends a response; a baseline learns it'),
};

export const lineFields = {
  newline: optional(oneOf(['lf', 'crlf', 'none']), 'end of each line of a request; a baseline learns it'),
  resp: optional(boolean, 'send requests as arrays of RESP'),
};

/** @param toSchema may allow a short form */
function routesOf<Route extends ResponseRules>(
  request: FieldSchemas,
  status: v.GenericSchema<unknown, number | string> | undefined,
  toSchema: (route: Schema) => Schema = (route) => route,
) {
  const responses = responsesOf(status);
  const missing = optional(responses, 'response for a key without a value');
  const route = (name: keyof Routes, rules: FieldSchemas = {}): v.GenericSchema<unknown, Route> => {
    const fields = {
      ...request,
      ok: optional(responses, 'response of a success'),
      refused: optional(responses, 'response after which the operation certainly has no effect'),
      ...rules,
    };
    const schema = withCheck(objectOf(fields), (stated, reportError) => {
      const { send, body, value } = stated as Partial<TextRoute & GrpcRoute>;
      checkRequestPlaceholders(name, send ?? body, value, reportError);
    });
    return toSchema(schema) as v.GenericSchema<unknown, Route>;
  };
  return {
    read: required(route('read', { value: valuePlace, missing }), ROUTE_HELP.read),
    put: required(route('put'), ROUTE_HELP.put),
    create: optional(
      route('create', { exists: required(responses, 'response for a key that has a value') }),
      ROUTE_HELP.create,
    ),
    update: optional(route('update', { missing }), ROUTE_HELP.update),
    delete: optional(route('delete', { missing }), ROUTE_HELP.delete),
    cas: optional(
      route('cas', { mismatch: optional(responses, 'response for a key with another value') }),
      ROUTE_HELP.cas,
    ),
  };
}

function textRoutes(help: string, status?: v.GenericSchema<unknown, number>) {
  return routesOf<TextRoute>({ send: required(line, help) }, status, (route) => {
    const short = v.pipe(
      line,
      v.transform((send): unknown => ({ send })),
      route,
    );
    return choice<Schema>('a text in quotes, or { send, ok, … }', [line, route], (input) =>
      isMap(input) ? route : short,
    );
  });
}

export const tcpField = objectOf({ ...textRoutes('lines of the request'), ...lineFields, ...framingFields });

export const commandField = withCheck(
  objectOf({
    ...textRoutes('command line, or what to type into the shell', integer(0, 255)),
    shell: optional(line, 'command line of a REPL, into which the requests are typed'),
    cwd: optional(line, 'folder in which the commands start'),
    prepare: optional(line, 'command that builds the client, once'),
    ...framingFields,
  }),
  (api, reportError) => {
    if (api.shell !== undefined)
      return checkRequestPlaceholders('shell', api.shell, undefined, (_, ...rest) =>
        reportError(['shell'], ...rest),
      );
    for (const field of Object.keys(framingFields))
      if (field in api) reportError([field], `only a shell has ${field}`, `${field} together with shell`);
  },
);

const grpcRequest = {
  method: required(matching(/^[\w./]+$/, 'a name such as Put or KV.Put'), 'method of the service'),
  body: required(
    scalar<Json>((input) => (isMap(input) ? (input as Json) : undefined), {
      allowed: 'a map',
      json: { type: 'object' },
    }),
    'fields of the request',
  ),
};

export const grpcField = objectOf({
  proto: required(line, 'the .proto file of the service'),
  include: optional(alternatives(line, 'a folder'), 'more folders for its imports'),
  headers: optional(headerFields, 'metadata of every request'),
  ...routesOf<GrpcRoute>(grpcRequest, oneOf(GRPC_STATUSES)),
});
