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
  const index = new LogIndex();
  for (const call of calls) {
    const anomaly = index.addCall(call);
    if (anomaly !== undefined) return anomaly;
  }
  // Skipped messages can be recognized only once the offsets of all messages are known.
  return findWrongPoll(calls, index.logs);
}

/** Collects the offsets that replies reveal, and checks that offsets and messages map one to one. */
class LogIndex {
  /** The messages of each log, by offset. */
  readonly logs = new Map<string, Map<number, LoggedMessage>>();
  /** Keyed by log and message. */
  readonly #offsetsByMessage = new Map<
    string,
    { readonly offset: number; readonly observedIn: CallRecord }
  >();

  /** Adds the messages of a successful send or poll. Returns a witness for the first contradiction. */
  addCall(call: CallRecord): TraceWitness | undefined {
    const { request, reply } = call;
    if (reply === undefined) return undefined;
    if (request['type'] === 'send') {
      const message = canonicalJson(request['msg'] ?? null);
      return this.#addMessage(String(request['key']), Number(reply['offset']), message, call);
    }
    for (const { log, messages } of parsePolls(call))
      for (const [offset, message] of messages) {
        const anomaly = this.#addMessage(log, offset, message, call);
        if (anomaly !== undefined) return anomaly;
      }
    return undefined;
  }

  #addMessage(
    log: string,
    offset: number,
    message: string,
    observedIn: CallRecord,
  ): TraceWitness | undefined {
    const messages = this.logs.get(log) ?? new Map<number, LoggedMessage>();
    this.logs.set(log, messages);
    const loggedMessage = messages.get(offset);
    if (loggedMessage !== undefined && loggedMessage.message !== message) {
      const explanation = `offset ${offset} of log ${log} is ${loggedMessage.message} to one client and ${message} to another`;
      return createCallWitness('inconsistent offsets', explanation, [loggedMessage.observedIn, observedIn]);
    }
    const messageKey = `${log} ${message}`;
    const firstSeen = this.#offsetsByMessage.get(messageKey);
    if (firstSeen !== undefined && firstSeen.offset !== offset) {
      const explanation = `message ${message} of log ${log} is at offset ${firstSeen.offset} and at ${offset}`;
      return createCallWitness('duplicated', explanation, [firstSeen.observedIn, observedIn]);
    }
    if (loggedMessage === undefined) messages.set(offset, { message, observedIn });
    if (firstSeen === undefined) this.#offsetsByMessage.set(messageKey, { offset, observedIn });
    return undefined;
  }
}

/** The part of a poll's reply that concerns one log. */
interface Poll {
  readonly log: string;
  readonly firstOffset: number;
  readonly messages: readonly (readonly [offset: number, message: string])[];
}

/** Returns one `Poll` for each log in a poll's reply, and none for any other call. */
function parsePolls({ request, reply }: CallRecord): readonly Poll[] {
  if (request['type'] !== 'poll') return [];
  const requestedOffsets = (request['offsets'] ?? {}) as MessageBody;
  return Object.entries((reply?.['msgs'] ?? {}) as MessageBody).map(([log, messages]) => ({
    log,
    firstOffset: Number(requestedOffsets[log] ?? 0),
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

function findDecreasingOffset(
  call: CallRecord,
  { log, firstOffset, messages }: Poll,
): TraceWitness | undefined {
  let previousOffset = firstOffset - 1;
  for (const [offset] of messages) {
    if (offset <= previousOffset) {
      const expectation =
        previousOffset === firstOffset - 1 ? `${firstOffset} was asked for` : `it follows ${previousOffset}`;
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
  { log, firstOffset, messages }: Poll,
  loggedMessages: readonly (readonly [offset: number, logged: LoggedMessage])[],
): TraceWitness | undefined {
  let nextOffset = firstOffset;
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
