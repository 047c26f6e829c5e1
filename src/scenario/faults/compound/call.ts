import { tryParseJson } from '../../../base/lib/json.ts';
import type { ProgramCall } from '../../../sim/acts/act.ts';
import type { FieldKit } from '../../fields/field-kit.ts';
import { defineCompoundFault } from './compound-fault.ts';

/** Default timeout of a Maelstrom client. Source: `default-timeout` in maelstrom/client.clj. */
export const CALL_TIMEOUT_TICKS = 5000;
const DEFAULT_CLIENT_ID = 1;
const MAX_CLIENT_ID = 100_000;

/** The `call` entry of `faults`: a client sends one request to a Maelstrom program. It breaks nothing. */
export const call = defineCompoundFault({
  helpText: 'a client sends one request to a Maelstrom program',
  fields: defineFields,
  expand: ({ at, call: body, client, by: host, timeout, final: isFinal }) => [
    { kind: 'call', at, client, by: host, body, timeoutTicks: timeout, ...(isFinal ? { isFinal } : {}) },
  ],
  isAllowedAfterHeal: true,
});

function defineFields({ scalar, host, optional, required, duration, integer, trueFlag }: FieldKit) {
  const jsonBody = scalar((input) => (isJsonWithType(input) ? input : undefined), {
    allowed: 'JSON with a type: \'{"type":"read"}\'',
    json: { type: 'string' },
  });
  return {
    call: required(jsonBody, 'body of the message, as JSON'),
    client: optional(
      integer(1, MAX_CLIENT_ID),
      'number of the client that sends the request',
      DEFAULT_CLIENT_ID,
    ),
    by: required(host, 'host that receives the request'),
    timeout: optional(duration, 'timeout of the request', CALL_TIMEOUT_TICKS),
    final: optional(trueFlag, 'marks the final read that checkers use'),
  };
}

/** Returns whether the input is the JSON of an object with a string `type`, like every Maelstrom body. */
function isJsonWithType(input: unknown): input is string {
  const body = typeof input === 'string' ? tryParseJson(input) : undefined;
  return typeof body === 'object' && body !== null && 'type' in body && typeof body.type === 'string';
}

/** Converts a call back to the fields of a scenario file, omitting defaults. */
export function toCallFields(act: ProgramCall): Readonly<Record<string, unknown>> {
  const { client, by: host, body, timeoutTicks, isFinal } = act;
  return {
    call: body,
    ...(client === DEFAULT_CLIENT_ID ? {} : { client }),
    by: `n${host}`,
    ...(timeoutTicks === CALL_TIMEOUT_TICKS ? {} : { timeout: timeoutTicks }),
    ...(isFinal === true ? { final: true } : {}),
  };
}
