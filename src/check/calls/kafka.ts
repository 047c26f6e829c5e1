import type { Json } from '../../lib/json.ts';
import { canonicalJson, isList } from '../../lib/json.ts';
import type { TraceWitness } from '../trace/witness.ts';
import type { CallRecord, MessageBody } from './call-history.ts';
import { createCallWitness, formatTime } from './call-history.ts';

/** A message in a log, and the first send or poll that revealed its offset. */
interface LoggedMessage {
  readonly message: string;
  readonly observedIn: CallRecord;
}

/**
 * Checks Maelstrom's `kafka` workload. Offsets and messages must map one to one, since each message is sent
 * only once. A poll must return messages in order, starting at the requested offset, without skipping any
 * known message.
 * Source: jepsen/tests/kafka.clj.
 */
export function findLogAnomaly(calls: readonly CallRecord[]): TraceWitness | undefined {
  const logs = new Map<string, Map<number, LoggedMessage>>();
  const offsetsByMessage = new Map<string, { readonly offset: number; readonly observedIn: CallRecord }>();
  const recordAndCheckOffset = (
    log: string,
    offset: number,
    message: string,
    observedIn: CallRecord,
  ): TraceWitness | undefined => {
    const messages = logs.get(log) ?? new Map<number, LoggedMessage>();
    logs.set(log, messages);
    const loggedMessage = messages.get(offset);
    if (loggedMessage !== undefined && loggedMessage.message !== message) {
      const explanation = `offset ${offset} of log ${log} is ${loggedMessage.message} to one client and ${message} to another`;
      return createCallWitness('inconsistent offsets', explanation, [loggedMessage.observedIn, observedIn]);
    }
    const messageKey = `${log} ${message}`;
    const firstSeen = offsetsByMessage.get(messageKey);
    if (firstSeen !== undefined && firstSeen.offset !== offset) {
      const explanation = `message ${message} of log ${log} is at offset ${firstSeen.offset} and at ${offset}`;
      return createCallWitness('duplicated', explanation, [firstSeen.observedIn, observedIn]);
    }
    if (loggedMessage === undefined) messages.set(offset, { message, observedIn });
    if (firstSeen === undefined) offsetsByMessage.set(messageKey, { offset, observedIn });
    return undefined;
  };
  for (const call of calls) {
    const { request, reply } = call;
    if (reply === undefined) continue;
    const anomaly =
      request['type'] === 'send'
        ? recordAndCheckOffset(
            String(request['key']),
            Number(reply['offset']),
            canonicalJson(request['msg'] ?? null),
            call,
          )
        : parsePolls(call).flatMap(({ log, messages }) =>
            messages.flatMap(([offset, message]) => recordAndCheckOffset(log, offset, message, call) ?? []),
          )[0];
    if (anomaly !== undefined) return anomaly;
  }
  return findWrongPoll(calls, logs);
}

/** The part of a poll's reply that concerns one log. */
interface Poll {
  readonly log: string;
  /** The first requested offset. */
  readonly from: number;
  readonly messages: readonly (readonly [offset: number, message: string])[];
}

function parsePolls({ request, reply }: CallRecord): readonly Poll[] {
  if (request['type'] !== 'poll') return [];
  const requestedOffsets = (request['offsets'] ?? {}) as MessageBody;
  return Object.entries((reply?.['msgs'] ?? {}) as MessageBody).map(([log, messages]) => ({
    log,
    from: Number(requestedOffsets[log] ?? 0),
    messages: parseMessages(messages),
  }));
}

function parseMessages(pairs: Json): Poll['messages'] {
  if (!isList(pairs)) return [];
  return pairs.flatMap((pair) =>
    isList(pair) ? [[Number(pair[0]), canonicalJson(pair[1] ?? null)] as const] : [],
  );
}

function findWrongPoll(
  calls: readonly CallRecord[],
  logs: ReadonlyMap<string, ReadonlyMap<number, LoggedMessage>>,
): TraceWitness | undefined {
  const sortedLogs = new Map(
    [...logs].map(([log, messages]) => [log, [...messages].sort(([a], [b]) => a - b)]),
  );
  for (const call of calls)
    for (const poll of parsePolls(call)) {
      const anomaly =
        findDecreasingOffset(call, poll) ?? findSkippedMessage(call, poll, sortedLogs.get(poll.log) ?? []);
      if (anomaly !== undefined) return anomaly;
    }
  return undefined;
}

function findDecreasingOffset(call: CallRecord, { log, from, messages }: Poll): TraceWitness | undefined {
  let previousOffset = from - 1;
  for (const [offset] of messages) {
    if (offset <= previousOffset) {
      const expectation =
        previousOffset === from - 1 ? `${from} was asked for` : `it follows ${previousOffset}`;
      const explanation = `${formatPollContext(call, log)}: offset ${offset} came, and ${expectation}`;
      return createCallWitness('nonmonotonic poll', explanation, [call]);
    }
    previousOffset = offset;
  }
  return undefined;
}

/** Finds a known message that a poll skipped over. `loggedMessages` must be sorted by offset. */
function findSkippedMessage(
  call: CallRecord,
  { log, from, messages }: Poll,
  loggedMessages: readonly (readonly [offset: number, logged: LoggedMessage])[],
): TraceWitness | undefined {
  let nextOffset = from;
  for (const [offset] of messages) {
    const skippedEntry =
      offset > nextOffset
        ? loggedMessages.find(([loggedOffset]) => loggedOffset >= nextOffset && loggedOffset < offset)
        : undefined;
    if (skippedEntry !== undefined) {
      const [skippedOffset, { message, observedIn }] = skippedEntry;
      const explanation = `${formatPollContext(call, log)}: offset ${offset} came, and not ${skippedOffset}, which has ${message}`;
      return createCallWitness('lost write', explanation, [observedIn, call]);
    }
    nextOffset = offset + 1;
  }
  return undefined;
}

function formatPollContext(call: CallRecord, log: string): string {
  return `${call.node} at ${formatTime(call)}, log ${log}`;
}
