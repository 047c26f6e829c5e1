import type { Key, NodeId, RequestId } from '../../base/model/ids.ts';
import type { TraceWitness } from '../../check/trace/witness.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import type { AnyNote } from '../../sim/trace/kinds.ts';
import { formatLogLine } from '../../sim/trace/process-note.ts';
import { MESSAGE_FAMILIES } from '../../store/format/message.ts';
import type { SingleMessage } from '../../store/node/message.ts';
import { listStoreMessages, mentionsAnyKey } from '../../store/simulated/split-message.ts';

/**
 * The keys, nodes and requests that a failure is about. It is derived from the witness (the events that prove
 * the failure), and decides which other events are relevant to the explanation.
 */
export interface Focus {
  readonly keys: ReadonlySet<Key>;
  readonly nodes: ReadonlySet<NodeId>;
  /** The nodes whose faults matter: `nodes`, plus custom protocol nodes that got messages about `keys`. */
  readonly faultNodes: ReadonlySet<NodeId>;
  readonly requests: ReadonlySet<RequestId>;
  /** Whether the failure is about membership. If not, gossip is left out. */
  readonly isAboutMembership: boolean;
  /** Whether it is about the records that nodes hold at the end. If not, record transfers are left out. */
  readonly isAboutStoredRecords: boolean;
  /** Whether it is a service's failed assertion. If so, all log lines are kept, since any may be relevant. */
  readonly isAboutAssertion: boolean;
  /** Whether faults on all hosts are relevant, because the dependencies between the programs are unknown. */
  readonly includesAllHosts: boolean;
}

/** Collects the keys, nodes and requests that a witness mentions. */
export function createFocus({ events, kind }: Pick<TraceWitness, 'events' | 'kind'>): Focus {
  const keys = new Set<Key>();
  const nodes = new Set<NodeId>();
  const requests = new Set<RequestId>();
  const isAboutMembership = events.length > 0 && events.every(isMembershipEvent);
  for (const event of events) {
    if ('node' in event) nodes.add(event.node);
    if ('request' in event) requests.add(event.request);
    if (event.kind === 'requested') keys.add(event.operation.key);
    if (event.kind === 'surveyed') for (const { key } of event.records) keys.add(key);
    if (event.kind === 'noted') {
      const { note } = event;
      if ('key' in note) keys.add(note.key);
      if ('request' in note) requests.add(note.request);
      if ('member' in note) nodes.add(note.member);
    }
  }
  const isLostWrite = kind === 'lost';
  const isAboutStoredRecords =
    keys.size > 0 && (isLostWrite || events.some((event) => event.kind === 'surveyed'));
  const isAboutAssertion = events.some(
    (event) => event.kind === 'noted' && event.note.kind === 'claim-failed',
  );
  const hasMaelstromCalls = events.some(({ kind }) => kind === 'called');
  return {
    keys,
    nodes,
    // The witness alone does not tell which protocol nodes are involved. `story.ts` adds them.
    faultNodes: nodes,
    requests,
    isAboutMembership,
    isAboutStoredRecords,
    isAboutAssertion,
    includesAllHosts: isAboutAssertion || hasMaelstromCalls,
  };
}

function isMembershipEvent(event: TraceEvent): boolean {
  switch (event.kind) {
    case 'host-started':
    case 'host-crashed':
      return true;
    case 'surveyed':
      // A survey (a dump of a node's final state) that is cited without records is cited for its member list.
      return event.records.length === 0;
    case 'noted':
      return isMemberNote(event.note);
    default:
      return false;
  }
}

export function isMemberNote(note: AnyNote): note is Extract<AnyNote, { readonly member: NodeId }> {
  return 'member' in note;
}

export function isRelevant(event: TraceEvent, focus: Focus): boolean {
  switch (event.kind) {
    case 'requested':
    case 'replied':
    case 'gave-up':
    case 'keys-requested':
    case 'keys-replied':
      return focus.requests.has(event.request);
    // A watch has sent an event (`told`) to its client.
    case 'watch-told':
      return event.told.kind === 'changed' && focus.keys.has(event.told.key);
    case 'noted':
      return isNoteRelevant(event.note, event.node, focus);
    case 'sent':
    case 'received':
    case 'dropped':
      return isPacketRelevant(event, focus);
    case 'surveyed':
      return focus.isAboutStoredRecords || focus.nodes.has(event.node) || hasFocusedKey(event.records, focus);
    case 'elapsed':
    case 'appended':
    case 'host-created':
    case 'recovery-began':
    case 'read-pass-began':
    case 'recovery-ended':
      return false;
    case 'fault-installed':
    case 'fault-removed':
    case 'healed':
    case 'loss-changed':
    case 'act-skipped':
      return true;
    case 'host-started':
      // A host that lost its disk restarts under a new node ID, which is not in `focus.faultNodes`.
      return focus.isAboutStoredRecords || focus.includesAllHosts || focus.faultNodes.has(event.node);
    // The remaining kinds, such as crashes and disk faults, concern a single host.
    default:
      return focus.includesAllHosts || focus.faultNodes.has(event.node);
  }
}

function isNoteRelevant(note: AnyNote, node: NodeId, focus: Focus): boolean {
  if ('request' in note) return focus.requests.has(note.request);
  if ('member' in note)
    return focus.nodes.has(note.member) && (focus.nodes.has(node) || focus.isAboutMembership);
  // Custom protocols and services report failed assertions (`claim-failed`), log lines (`said`) and
  // decisions.
  if (note.kind === 'claim-failed') return focus.isAboutAssertion;
  const logLine = formatLogLine(note);
  if (logLine !== undefined)
    return focus.isAboutAssertion || focus.nodes.has(node) || mentionsAnyKey(focus.keys, logLine);
  if (note.kind === 'decided') return focus.nodes.has(node);
  return 'key' in note && focus.keys.has(note.key);
}

function hasFocusedKey(items: readonly { readonly key: Key }[], { keys }: Focus): boolean {
  return items.some(({ key }) => keys.has(key));
}

type PacketEvent = Extract<TraceEvent, { readonly kind: 'sent' | 'received' | 'dropped' }>;

function isPacketRelevant(event: PacketEvent, focus: Focus): boolean {
  const { message } = event;
  // A `guest` message belongs to a custom protocol, so only its text can be searched.
  if (message.kind === 'guest') return mentionsAnyKey(focus.keys, message.text);
  return listStoreMessages(message).some((part) => isMessageRelevant(part, event.node, focus));
}

function isMessageRelevant(message: SingleMessage, node: NodeId, focus: Focus): boolean {
  if (message.kind in MESSAGE_FAMILIES.members || message.kind in MESSAGE_FAMILIES.ownership)
    return focus.isAboutMembership && focus.nodes.has(node);
  switch (message.kind) {
    // The traffic of client operations: quorum rounds, hinted handoff and Paxos.
    case 'replicate':
    case 'replicated':
    case 'unheard':
    case 'fetch':
    case 'fetched':
    case 'scan':
    case 'scan-range':
    case 'scan-sparse':
    case 'scanned':
    case 'scanned-sparse':
    case 'stored':
    case 'hinted':
    case 'prepare':
    case 'promised':
    case 'accept':
    case 'accepted':
      return message.request !== undefined && focus.requests.has(message.request);
    // A cache's query to a replica, and the reply. Both carry the ID of the client's request, unless they prefetch.
    case 'borrow':
    case 'lent':
    case 'leased':
      return focus.requests.has(message.queryNumber);
    // A read repair, or a transfer in the background.
    case 'store':
      if (message.request !== undefined && focus.requests.has(message.request)) return true;
      return focus.isAboutStoredRecords && hasFocusedKey(message.records, focus);
    default:
      return focus.isAboutStoredRecords && hasFocusedKey(listBackgroundKeys(message), focus);
  }
}

/** Returns the keyed items of a background message: hints, cache invalidation, rebalancing, anti-entropy. */
function listBackgroundKeys(message: SingleMessage): readonly { readonly key: Key }[] {
  if (message.kind === 'hint') return [message.record];
  if (message.kind === 'revoke' || message.kind === 'revoked') return [message];
  if (message.kind === 'recalled' || message.kind === 'offer') return message.entries;
  if (message.kind === 'offered') return message.wanted;
  return message.kind === 'compared' ? message.slices.flatMap(({ entries }) => entries) : [];
}
