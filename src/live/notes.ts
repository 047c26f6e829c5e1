import type { NodeId } from '../core/ids.ts';
import type { Note } from '../core/note.ts';
import type { Mesh } from './grpc/mesh.ts';
import type { Log } from './log.ts';
import { formatDuplicateNode, formatOutdatedDisk } from './readiness.ts';
import { ServeError } from './serve-error.ts';

/**
 * Upper bound of the random delay before a process reconnects that competes with another one for a node number. The delay
 * differs, so that one of them is first.
 */
const MAX_RECONNECT_DELAY_MS = 3_000;

/** The node whose number this process claims. */
interface ClaimingNode {
  readonly id: NodeId;
  readonly mesh: Pick<Mesh, 'reconnect' | 'otherAddress'>;
  /** Undefined before the node has joined a ring. */
  readonly runtime: { readonly isReplaced: boolean } | undefined;
  fail(error: Error): void;
}

/**
 * Reacts when other nodes grant or refuse the claim of this process to its node number.
 * @param announcedIncarnation the incarnation that peers were told
 */
export function handleClaimNote(note: Note, node: ClaimingNode, announcedIncarnation: number): void {
  const { id, mesh } = node;
  if (note.kind === 'claim-granted' && note.incarnation !== announcedIncarnation)
    setImmediate(() => mesh.reconnect());
  if (note.kind === 'superseded') node.fail(new ServeError(formatDuplicateNode(id, mesh.otherAddress)));
  if (note.kind !== 'claim-refused' || note.because !== 'taken') return;
  // If two processes start at once, each may hold some of the grants. The first one to reconnect leaves its
  // grants to the other.
  setTimeout(() => {
    if (node.runtime?.isReplaced === true) mesh.reconnect();
  }, Math.random() * MAX_RECONNECT_DELAY_MS).unref();
}

/** Logs a note: those that operators must act on as a sentence, all others by their kind. */
export function logNote(note: Note, log: Log, node: NodeId, duplicateAddress: string | undefined): void {
  switch (note.kind) {
    case 'operation-judged':
    case 'operation-decided':
      return;
    case 'claim-granted':
      return log.info({ node, incarnation: note.incarnation }, 'the node is up');
    case 'claim-refused':
      return log.warn(
        note,
        note.because === 'taken' ? formatDuplicateNode(node, duplicateAddress) : formatOutdatedDisk(node),
      );
    case 'owners-given-up':
      return log.warn(note, note.kind);
    default:
      return log[note.kind.startsWith('member-') ? 'info' : 'debug'](note, note.kind);
  }
}

type Health = 'alive' | 'suspected';

/** Health of all members, as reported in the notes of the node's failure detector. */
export class MemberHealth {
  readonly #members = new Map<NodeId, Health>();

  constructor(self: NodeId) {
    this.#members.set(self, 'alive');
  }

  apply(note: Note): void {
    if (note.kind === 'member-joined' || note.kind === 'member-cleared')
      this.#members.set(note.member, 'alive');
    else if (note.kind === 'member-suspected') this.#members.set(note.member, 'suspected');
    else if (note.kind === 'member-removed') this.#members.delete(note.member);
  }

  /** Ascending by node. */
  all(): readonly { readonly node: NodeId; readonly health: Health }[] {
    return [...this.#members].map(([node, health]) => ({ node, health })).sort((a, b) => a.node - b.node);
  }
}
