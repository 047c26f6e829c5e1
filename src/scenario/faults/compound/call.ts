import type { ProgramCall } from '../../act.ts';
import type { FieldKit } from '../../file/field-kit.ts';
import { compoundFault } from './compound-fault.ts';

/** Default timeout of a Maelstrom client. Source: `default-timeout` in maelstrom/client.clj. */
export const CALL_TIMEOUT_TICKS = 5000;
const DEFAULT_CLIENT = 1;
const MAX_CLIENT = 100_000;

/**
 * Defines the `call` entry of a scenario's `faults` list: a client sends one request to a Maelstrom program
 * at a given tick. It is not a fault, but is scheduled like one.
 */
export const call = compoundFault({
  helpText: 'a client sends one request to a Maelstrom program',
  endedBy: 'nothing',
  fields: defineFields,
  expand: ({ at, call: body, client, by: host, timeout, final: isFinal }) => [
    { kind: 'call', at, client, by: host, body, timeoutTicks: timeout, ...(isFinal ? { isFinal } : {}) },
  ],
  isAllowedAfterHeal: true,
});

function defineFields({ scalar, host, optional, required, duration, integer, trueOnly }: FieldKit) {
  const body = scalar<string>(
    (input) => (typeof input === 'string' && isJsonWithType(input) ? input : undefined),
    {
      allowed: 'JSON with a type: \'{"type":"read"}\'',
      json: { type: 'string' },
    },
  );
  return {
    call: required(body, 'body of the message, as JSON'),
    client: optional(integer(1, MAX_CLIENT), 'number of the client that sends the request', DEFAULT_CLIENT),
    by: required(host, 'host that receives the request'),
    timeout: optional(duration, 'timeout of the request', CALL_TIMEOUT_TICKS),
    final: optional(trueOnly, 'marks the final read that checkers use'),
  };
}

/** Returns whether `text` is a JSON object with a string `type`, as the body of every Maelstrom message is. */
function isJsonWithType(text: string): boolean {
  try {
    const value = JSON.parse(text) as { readonly type?: unknown } | null;
    return typeof value === 'object' && typeof value?.type === 'string';
  } catch {
    return false;
  }
}

/** Converts a call back to the fields of a scenario file, omitting defaults. */
export function formatCall(act: ProgramCall): Readonly<Record<string, unknown>> {
  const { client, by, body, timeoutTicks, isFinal } = act;
  return {
    call: body,
    ...(client === DEFAULT_CLIENT ? {} : { client }),
    by: `n${by}`,
    ...(timeoutTicks === CALL_TIMEOUT_TICKS ? {} : { timeout: timeoutTicks }),
    ...(isFinal === true ? { final: true } : {}),
  };
}
