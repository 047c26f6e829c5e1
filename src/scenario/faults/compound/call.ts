import type { ProgramCall } from '../../act.ts';
import type { FieldKit } from '../../file/field-kit.ts';
import { compoundFault } from './compound-fault.ts';

/** Default timeout of a Maelstrom client. Source: `default-timeout` in maelstrom/client.clj. */
export const CALL_TIMEOUT_TICKS = 5000;

/**
 * Defines the `call` entry of a scenario's `faults` list: a client sends one request to a Maelstrom program
 * at a given tick. It is not a fault, but is scheduled like one.
 */
export const call = compoundFault({
  meaning: 'a client sends one request to a program, in the words of Maelstrom',
  end: 'once',
  fields: defineFields,
  acts: ({ at, call: body, client, by, timeout, final }) => [
    {
      kind: 'call',
      at,
      client,
      by,
      body,
      timeoutTicks: timeout,
      ...(final === true ? { isFinal: true } : {}),
    },
  ],
  isHarmless: true,
});

function defineFields({ scalar, host, optional, described, duration, integer, trueOnly }: FieldKit) {
  const body = scalar<string>(
    (input) => (typeof input === 'string' && isJsonWithType(input) ? input : undefined),
    {
      allowed: 'JSON with a type: \'{"type":"read"}\'',
      json: { type: 'string' },
    },
  );
  return {
    call: described(body, 'body of the message, as JSON'),
    client: optional(integer(1, 100_000), 'client that sends it, and waits for the reply', 1),
    by: described(host, 'host that the client asks'),
    timeout: optional(duration, 'timeout of the request', CALL_TIMEOUT_TICKS),
    final: optional(trueOnly, 'it reads what is there in the end, for the checkers'),
  };
}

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
    ...(client === 1 ? {} : { client }),
    by: `n${by}`,
    ...(timeoutTicks === CALL_TIMEOUT_TICKS ? {} : { timeout: timeoutTicks }),
    ...(isFinal === true ? { final: true } : {}),
  };
}
