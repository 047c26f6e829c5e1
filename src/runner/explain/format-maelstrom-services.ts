import type { MessageBody } from '../../check/calls/call-history.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { formatProgramBody } from '../../sim/trace/format/name.ts';
import { createWording } from '../run/create-wording.ts';
import { isService } from '../run/scenario-kind.ts';
import { draftLine, type LineDraft } from './steps/line.ts';

/** Omitted from the output, since they say nothing about the content of a message. */
const MESSAGE_ID_FIELDS = ['msg_id', 'in_reply_to'];
/** Maximum number of replies to describe. The latest are kept, since they are closest to the failure. */
const MAX_REPLIES = 60;

/**
 * Describes the requests that Maelstrom's built-in services answered within a tick range, as lines of a
 * failure explanation. The lines are in the order in which the requests took effect.
 * @param isRelevant a request is included if this accepts either the request or its reply
 */
export function draftServiceReplyLines(
  events: readonly TraceEvent[],
  scenario: Scenario,
  { from: fromTick, to: toTick }: { readonly from: number; readonly to: number },
  isRelevant: (body: MessageBody) => boolean,
): readonly LineDraft[] {
  const wording = createWording(scenario);
  // Keyed by service, client and message ID, since each client numbers its own messages.
  const requestsById = new Map<string, MessageBody>();
  const drafts: LineDraft[] = [];
  for (const [eventIndex, event] of events.entries()) {
    if (event.tick > toTick) break;
    // Maelstrom's messages appear in the trace as `guest` messages, with their JSON as text.
    if ((event.kind !== 'received' && event.kind !== 'sent') || event.message.kind !== 'guest') continue;
    if (!isService(event.node, scenario)) continue;
    const { body } = JSON.parse(event.message.text) as { readonly body: MessageBody };
    if (event.kind === 'received') {
      requestsById.set(`${event.node} ${event.from} ${String(body['msg_id'])}`, body);
      continue;
    }
    const request = requestsById.get(`${event.node} ${event.to} ${String(body['in_reply_to'])}`);
    if (event.tick < fromTick || request === undefined || !(isRelevant(request) || isRelevant(body)))
      continue;
    const text = `${wording.name(event.node)} replies to ${wording.name(event.to)}: ${formatBody(request)} → ${formatBody(body)}`;
    drafts.push(draftLine({ tick: event.tick, eventIndex }, text));
  }
  return truncateToLatest(drafts);
}

/** Keeps the last `MAX_REPLIES` lines, and replaces the earlier ones with a line that counts them. */
function truncateToLatest(drafts: readonly LineDraft[]): readonly LineDraft[] {
  const omittedCount = drafts.length - MAX_REPLIES;
  const [firstDraft] = drafts;
  if (omittedCount <= 0 || firstDraft === undefined) return drafts;
  const text = `from here on, ${omittedCount} replies of services are left out; replay shows them all`;
  return [draftLine(firstDraft, text), ...drafts.slice(omittedCount)];
}

/** Formats a body as abbreviated JSON. */
function formatBody(body: MessageBody): string {
  const fields = Object.entries(body).filter(([name]) => !MESSAGE_ID_FIELDS.includes(name));
  return formatProgramBody(JSON.stringify(Object.fromEntries(fields)));
}
