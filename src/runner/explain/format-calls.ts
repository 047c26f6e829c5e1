import { canonicalJson, isList, type Json } from '../../base/lib/json.ts';
import type { MessageBody } from '../../check/calls/call-history.ts';
import type { TraceWitness } from '../../check/trace/witness.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { DropReason, TraceEvent } from '../../sim/trace/event.ts';
import { formatProgramBody, sanitize } from '../../sim/trace/format/name.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import { createWording } from '../run/create-wording.ts';
import { isService } from '../run/scenario-kind.ts';
import { draftServiceReplyLines } from './format-maelstrom-services.ts';
import { draftLine, type LineDraft } from './steps/line.ts';

/** The request fields that say what a call is about. Messages that contain the same value are related. */
const SUBJECT_FIELDS = ['message', 'element', 'key', 'msg', 'keys'];
/** Header fields, which are ignored when searching a message for a subject. */
const ENVELOPE_FIELDS = ['type', 'msg_id', 'in_reply_to'];

const LOSS_REASONS: Readonly<Record<DropReason, string>> = {
  loss: 'lost',
  'receiver-down': 'the receiver is down',
  partition: 'cut off',
  corrupt: 'damaged',
  'queue-full': 'queue full',
};

/** The lines that explain a failed Maelstrom workload. */
interface CallLines {
  readonly drafts: readonly LineDraft[];
  /** The tick of the last related message. Faults up to then may have caused the failure. */
  readonly lastTick: number;
}

/**
 * Describes the Maelstrom client calls in a witness (the events that prove a failure), along with the
 * messages between nodes that mention the same key, element or message.
 * @returns undefined if the witness contains no calls
 */
export function draftCallLines(
  events: readonly TraceEvent[],
  witness: TraceWitness,
  scenario: Scenario,
): CallLines | undefined {
  const wording = createWording(scenario);
  const witnessEvents = new Set<TraceEvent>(witness.events);
  const calls = witness.events.flatMap((event) => (event.kind === 'called' ? [event] : []));
  const [firstCall] = calls;
  if (firstCall === undefined) return undefined;
  const subjects = new Set(calls.flatMap(({ text }) => listSubjects(JSON.parse(text) as MessageBody)));
  const callLines = events.flatMap((event, eventIndex) => {
    const text = witnessEvents.has(event) ? formatCall(event, wording) : undefined;
    return text === undefined ? [] : [draftLine({ tick: event.tick, eventIndex }, text)];
  });
  const span = { from: firstCall.tick, to: Math.max(...witness.events.map(({ tick }) => tick)) };
  // Counter requests have no subject. Messages between nodes are then left out, and all service replies shown.
  if (subjects.size === 0)
    return {
      drafts: [...callLines, ...draftServiceReplyLines(events, scenario, span, () => true)],
      lastTick: span.to,
    };
  const messageLines = draftMessageLines(events, span.from, subjects, scenario);
  const serviceLines = draftServiceReplyLines(events, scenario, span, (body) => mentions(body, subjects));
  return {
    drafts: [...callLines, ...messageLines, ...serviceLines],
    lastTick: messageLines.at(-1)?.tick ?? span.from,
  };
}

/** Describes each related message between nodes only once, since nodes may retry it many times. */
function draftMessageLines(
  events: readonly TraceEvent[],
  fromTick: number,
  subjects: ReadonlySet<string>,
  scenario: Scenario,
): readonly LineDraft[] {
  const wording = createWording(scenario);
  const seenTexts = new Set<string>();
  return events.flatMap((event, eventIndex) => {
    const text = event.tick < fromTick ? undefined : formatMessage(event, subjects, scenario, wording);
    if (text === undefined || seenTexts.has(text)) return [];
    seenTexts.add(text);
    return [draftLine({ tick: event.tick, eventIndex }, text, event.kind === 'dropped' ? 'strong' : 'plain')];
  });
}

function formatCall(event: TraceEvent, wording: Wording): string | undefined {
  if (event.kind === 'called')
    return `client ${event.client} to ${wording.name(event.node)}: ${formatProgramBody(event.text)}`;
  if (event.kind !== 'returned') return undefined;
  return event.text === undefined
    ? `client ${event.client} gives up on ${wording.name(event.node)}`
    : `${wording.name(event.node)} to client ${event.client}: ${formatProgramBody(event.text)}`;
}

/** Describes the delivery or loss of a message that mentions one of the subjects. */
function formatMessage(
  event: TraceEvent,
  subjects: ReadonlySet<string>,
  scenario: Scenario,
  wording: Wording,
): string | undefined {
  // Maelstrom's messages appear in the trace as `guest` messages, with their JSON as text.
  if ((event.kind !== 'received' && event.kind !== 'dropped') || event.message.kind !== 'guest')
    return undefined;
  // `draftServiceReplyLines` describes these messages, each request together with its reply.
  if (event.kind === 'received' && [event.node, event.from].some((node) => isService(node, scenario)))
    return undefined;
  const { body } = JSON.parse(event.message.text) as { readonly body: MessageBody };
  if (!mentions(body, subjects)) return undefined;
  const type = sanitize(String(body['type'] ?? 'a message'));
  if (event.kind === 'received')
    return `${wording.name(event.node)} gets ${type} from ${wording.name(event.from)}`;
  return `${type} from ${wording.name(event.node)} to ${wording.name(event.to)} does not arrive: ${LOSS_REASONS[event.reason]}`;
}

/** Returns the subjects of a request as canonical JSON, including the keys of a transaction. */
function listSubjects(request: MessageBody): readonly string[] {
  const fieldValues = SUBJECT_FIELDS.flatMap((name) => {
    const value = request[name];
    if (value === undefined) return [];
    return isList(value) ? value.map(canonicalJson) : [canonicalJson(value)];
  });
  const microOps = request['txn'];
  if (microOps === undefined || !isList(microOps)) return fieldValues;
  // A micro-operation is `[function, key, value]`.
  const keys = microOps.flatMap((microOp) => (isList(microOp) ? [canonicalJson(microOp[1] ?? null)] : []));
  return [...fieldValues, ...keys];
}

/** Whether a message contains one of the subjects at any depth, as a value or as a property name. */
function mentions(body: MessageBody, subjects: ReadonlySet<string>): boolean {
  const containsSubject = (value: Json): boolean => {
    if (value === null || typeof value !== 'object') return subjects.has(canonicalJson(value));
    return isList(value)
      ? value.some(containsSubject)
      : Object.entries(value).some(
          ([name, part]) => subjects.has(JSON.stringify(name)) || containsSubject(part),
        );
  };
  return Object.entries(body).some(
    ([name, value]) => !ENVELOPE_FIELDS.includes(name) && containsSubject(value),
  );
}
