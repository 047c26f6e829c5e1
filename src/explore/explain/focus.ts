import type { TraceWitness } from '../../check/trace/witness.ts';
import type { Key, NodeId, RequestId } from '../../core/ids.ts';
import { isMembershipMessage } from '../../core/membership/membership-message.ts';
import type { SingleMessage } from '../../core/message.ts';
import { isOwnershipMessage } from '../../core/ownership/ownership-message.ts';
import type { AnyNote } from '../../trace/custom-protocol.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { mentionsKey, splitMessage } from '../split-message.ts';

/**
 * The keys, nodes and requests that a failure is about. It is derived from the witness (the events that prove
 * the failure), and decides which other events are relevant to the explanation.
 */
export interface Focus {
  readonly keys: ReadonlySet<Key>;
  readonly nodes: ReadonlySet<NodeId>;
  /**
   * The nodes whose host faults are relevant: `nodes`, plus custom protocol nodes that got messages about
   * `keys`.
   */
  readonly hosts: ReadonlySet<NodeId>;
  readonly requests: ReadonlySet<RequestId>;
  /** Whether the failure is about membership. If not, gossip is left out. */
  readonly includesMembership: boolean;
  /**
   * Whether the failure is about the records that nodes hold at the end. If not, record transfers are left
   * out.
   */
  readonly includesCopies: boolean;
  /**
   * Whether the failure is a service's failed assertion. If so, all log notes are kept, since any of them may
   * be relevant.
   */
  readonly includesAssertions: boolean;
  /** Whether faults on all hosts are relevant, because the dependencies between the programs are unknown. */
  readonly includesAllHosts: boolean;
}

/** Collects the keys, nodes and requests that a witness mentions. */
export function createFocus({ events, kind }: Pick<TraceWitness, 'events' | 'kind'>): Focus {
  const keys = new Set<Key>();
  const nodes = new Set<NodeId>();
  const requests = new Set<RequestId>();
  const includesMembership = events.length > 0 && events.every(isMembershipEvent);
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
  const includesCopies =
    keys.size > 0 && (kind === 'lost' || events.some((event) => event.kind === 'surveyed'));
  const includesAssertions = events.some(
    (event) => event.kind === 'noted' && event.note.kind === 'claim-failed',
  );
  const includesAllHosts = includesAssertions || events.some(({ kind }) => kind === 'called');
  return {
    keys,
    nodes,
    // The witness alone does not tell which protocol nodes are involved. `story.ts` adds them.
    hosts: nodes,
    requests,
    includesMembership,
    includesCopies,
    includesAssertions,
    includesAllHosts,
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

/** Whether an event is relevant to the explanation. */
export function isAbout(event: TraceEvent, focus: Focus): boolean {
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
      return isNoteAbout(event.note, event.node, focus);
    case 'sent':
    case 'received':
    case 'dropped':
      return isMessageAbout(event, focus);
    case 'surveyed':
      return (
        focus.includesCopies ||
        focus.nodes.has(event.node) ||
        event.records.some(({ key }) => focus.keys.has(key))
      );
    case 'elapsed':
    case 'appended':
    case 'host-created':
      return false;
    case 'fault-installed':
    case 'fault-removed':
    case 'healed':
    case 'loss-changed':
    case 'act-skipped':
      return true;
    case 'host-started':
      // A host that lost its disk restarts under a new node ID, which is not in `focus.hosts`.
      return focus.includesCopies || focus.includesAllHosts || focus.hosts.has(event.node);
    // The remaining kinds, such as crashes and disk faults, concern a single host.
    default:
      return focus.includesAllHosts || focus.hosts.has(event.node);
  }
}

function isNoteAbout(note: AnyNote, node: NodeId, focus: Focus): boolean {
  if ('request' in note) return focus.requests.has(note.request);
  if ('member' in note)
    return focus.nodes.has(note.member) && (focus.nodes.has(node) || focus.includesMembership);
  if (note.kind === 'claim-failed') return focus.includesAssertions;
  if (note.kind === 'said')
    return focus.includesAssertions || focus.nodes.has(node) || mentionsKey(focus.keys, note.text);
  if (note.kind === 'decided') return focus.nodes.has(node);
  return 'key' in note && focus.keys.has(note.key);
}

type PacketEvent = Extract<TraceEvent, { readonly kind: 'sent' | 'received' | 'dropped' }>;

function isMessageAbout(event: PacketEvent, focus: Focus): boolean {
  const { message } = event;
  // A `guest` message belongs to a custom protocol, so only its text can be searched.
  if (message.kind === 'guest') return mentionsKey(focus.keys, message.text);
  return splitMessage(message).some((part) => isSingleMessageAbout(part, event.node, focus));
}

function isSingleMessageAbout(message: SingleMessage, node: NodeId, focus: Focus): boolean {
  if (isMembershipMessage(message) || isOwnershipMessage(message))
    return focus.includesMembership && focus.nodes.has(node);
  switch (message.kind) {
    // Quorum traffic. `unheard` is a replica's request to resend a write, addressed to its current
    // incarnation.
    case 'replicate':
    case 'replicated':
    case 'unheard':
    case 'fetch':
    case 'fetched':
    case 'scan':
    case 'scanned':
      return focus.requests.has(message.request);
    case 'store':
      if (message.request !== undefined && focus.requests.has(message.request)) return true;
      return focus.includesCopies && message.records.some(({ key }) => focus.keys.has(key));
    case 'stored':
    case 'hinted':
      return focus.requests.has(message.request);
    case 'hint':
      return focus.includesCopies && focus.keys.has(message.record.key);
    // A cache's query to a replica, and the reply. `queryNumber` is the ID of the client's request, or a
    // negative number, which matches no request, for a prefetch.
    case 'borrow':
    case 'lent':
      return focus.requests.has(message.queryNumber);
    case 'revoke':
    case 'revoked':
      return focus.includesCopies && focus.keys.has(message.key);
    case 'prepare':
    case 'promised':
    case 'accept':
    case 'accepted':
      return message.request !== undefined && focus.requests.has(message.request);
    case 'recalled':
    case 'offer':
      return focus.includesCopies && message.entries.some(({ key }) => focus.keys.has(key));
    case 'offered':
      return focus.includesCopies && message.wanted.some(({ key }) => focus.keys.has(key));
    case 'compared':
      return (
        focus.includesCopies &&
        message.slices.some(({ entries }) => entries.some(({ key }) => focus.keys.has(key)))
      );
    default:
      return false;
  }
}
