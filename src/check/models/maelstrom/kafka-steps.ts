/**
 * Parses the operations of Jepsen's and Maelstrom's `kafka` workload. Their values are lists of steps:
 * `["send", key, message]` is answered with `["send", key, [offset, message]]`, and `["poll"]` with
 * `["poll", {key: [[offset, message], …]}]`. A poll may name the offsets that it asks for: `["poll", {key: 3}]`.
 */
import { canonicalJson, isList, type Json } from '../../../base/lib/json.ts';
import { isObject, isPair } from '../../json-shapes.ts';
import type { ClientOperation } from '../../operation.ts';
import { createValueError } from '../expect-value.ts';
import { formatRegisterName } from '../registers/accesses.ts';

export interface Send {
  readonly operation: ClientOperation;
  readonly log: string;
  readonly message: string;
  /** Undefined unless the send was acknowledged with one. */
  readonly offset: number | undefined;
}

/** The part of a successful poll that concerns one log. */
export interface Poll {
  readonly operation: ClientOperation;
  readonly log: string;
  /** Undefined if the history does not record it. */
  readonly requestedOffset: number | undefined;
  readonly messages: readonly (readonly [offset: number, message: string])[];
}

const EXPECTED_STEPS = '[["send", "k", [0, "message"]]] or [["poll", {"k": [[0, "message"]]}]]';

/** Returns the steps of a value that have this verb. */
export function listSteps(value: Json | undefined, verb: 'send' | 'poll'): readonly (readonly Json[])[] {
  return value !== undefined && isList(value) ? value.filter(isList).filter(([name]) => name === verb) : [];
}

export function parseSends(operation: ClientOperation): readonly Send[] {
  const { f, input, output, outcome } = operation;
  const results = listSteps(output, 'send');
  const requests = listSteps(input, 'send');
  if (f === 'send' && requests.length === 0) throw createValueError(operation, input, EXPECTED_STEPS);
  return requests.map(([, key = null, message = null], index) => {
    const log = formatRegisterName(key);
    if (outcome !== 'ok') return { operation, log, message: canonicalJson(message), offset: undefined };
    const result = results[index]?.[2];
    if (!isPair(result) || (typeof result[0] !== 'number' && result[0] !== null))
      throw createValueError(operation, output, EXPECTED_STEPS);
    return { operation, log, message: canonicalJson(result[1]), offset: result[0] ?? undefined };
  });
}

export function parsePolls(operation: ClientOperation): readonly Poll[] {
  const { f, input, output, outcome } = operation;
  if (outcome !== 'ok') return [];
  const results = listSteps(output, 'poll');
  const refuse = (): never => {
    throw createValueError(operation, output, EXPECTED_STEPS);
  };
  if (f === 'poll' && results.length === 0) refuse();
  return results.flatMap(([, found], index) => {
    const byLog = found ?? {};
    if (!isObject(byLog)) return refuse();
    const offsets = listSteps(input, 'poll')[index]?.[1];
    const requested = new Map(isObject(offsets) ? Object.entries(offsets) : []);
    const returned = new Map(Object.entries(byLog));
    return [...new Set([...returned.keys(), ...requested.keys()])].map((log) => {
      const pairs = returned.get(log) ?? [];
      const offset = isObject(offsets) ? (requested.get(log) ?? 0) : undefined;
      const messages = (isList(pairs) ? pairs : refuse()).map((pair) =>
        isPair(pair) && typeof pair[0] === 'number' ? ([pair[0], canonicalJson(pair[1])] as const) : refuse(),
      );
      return { operation, log, requestedOffset: typeof offset === 'number' ? offset : undefined, messages };
    });
  });
}
