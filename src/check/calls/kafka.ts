import { canonicalJson, isList, type Json } from '../../base/lib/json.ts';
import { getOrAdd } from '../collections.ts';
import type { TraceWitness } from '../trace/witness.ts';
import { type CallRecord, createCallWitness, formatCallTick, type MessageBody } from './call-history.ts';

/** A message in a log, and the first send or poll that revealed its offset. */
interface LoggedMessage {
  readonly offset: number;
  readonly message: string;
  readonly observedIn: CallRecord;
}

/**
 * Checks Maelstrom's `kafka` workload, in which each `key` names a log. Offsets and messages must map one to
 * one, since each message is sent only once. A poll must return messages in order, starting at the requested
 * offset, without skipping any known message.
 * Source: jepsen/tests/kafka.clj.
 */
export function findKafkaAnomaly(calls: readonly CallRecord[]): TraceWitness | undefined {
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
  readonly #byLogAndMessage = new Map<string, LoggedMessage>();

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
    const messages = getOrAdd(this.logs, log, () => new Map());
    const loggedMessage = messages.get(offset);
    if (loggedMessage !== undefined && loggedMessage.message !== message) {
      const explanation = `offset ${offset} of log ${log} is ${loggedMessage.message} to one client and ${message} to another`;
      return createCallWitness('inconsistent offsets', explanation, [loggedMessage.observedIn, observedIn]);
    }
    const messageKey = `${log} ${message}`;
    const firstSeen = this.#byLogAndMessage.get(messageKey);
    if (firstSeen !== undefined && firstSeen.offset !== offset) {
      const explanation = `message ${message} of log ${log} is at offset ${firstSeen.offset} and at ${offset}`;
      return createCallWitness('duplicated', explanation, [firstSeen.observedIn, observedIn]);
    }
    if (loggedMessage !== undefined) return undefined;
    messages.set(offset, { offset, message, observedIn });
    this.#byLogAndMessage.set(messageKey, { offset, message, observedIn });
    return undefined;
  }
}

/** The part of a poll's reply that concerns one log. */
interface Poll {
  readonly log: string;
  readonly requestedOffset: number;
  readonly messages: readonly (readonly [offset: number, message: string])[];
}

/** Returns one `Poll` for each log in a poll's reply, and none for any other call. */
function parsePolls({ request, reply }: CallRecord): readonly Poll[] {
  if (request['type'] !== 'poll') return [];
  const requestedOffsets = (request['offsets'] ?? {}) as MessageBody;
  return Object.entries((reply?.['msgs'] ?? {}) as MessageBody).map(([log, messages]) => ({
    log,
    requestedOffset: Number(requestedOffsets[log] ?? 0),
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
    [...logs].map(([log, messages]) => [log, [...messages.values()].sort((a, b) => a.offset - b.offset)]),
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
  { log, requestedOffset, messages }: Poll,
): TraceWitness | undefined {
  let previousOffset: number | undefined;
  for (const [offset] of messages) {
    if (previousOffset === undefined ? offset < requestedOffset : offset <= previousOffset) {
      const problem =
        previousOffset === undefined ? `when asked for ${requestedOffset}` : `after ${previousOffset}`;
      const explanation = `${formatPollContext(call, log)}: the poll returned offset ${offset} ${problem}`;
      return createCallWitness('nonmonotonic poll', explanation, [call]);
    }
    previousOffset = offset;
  }
  return undefined;
}

/** Finds a known message that a poll skipped over. `loggedMessages` must be sorted by offset. */
function findSkippedMessage(
  call: CallRecord,
  { log, requestedOffset, messages }: Poll,
  loggedMessages: readonly LoggedMessage[],
): TraceWitness | undefined {
  let nextOffset = requestedOffset;
  for (const [offset] of messages) {
    const isSkipped = (logged: LoggedMessage) => logged.offset >= nextOffset && logged.offset < offset;
    const skipped = offset > nextOffset ? loggedMessages.find(isSkipped) : undefined;
    if (skipped !== undefined) {
      const explanation = `${formatPollContext(call, log)}: the poll returned offset ${offset} but skipped ${skipped.offset}, which holds ${skipped.message}`;
      return createCallWitness('lost write', explanation, [skipped.observedIn, call]);
    }
    nextOffset = offset + 1;
  }
  return undefined;
}

function formatPollContext(call: CallRecord, log: string): string {
  return `${call.nodeName} at ${formatCallTick(call)}, log ${log}`;
}
