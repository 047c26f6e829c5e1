import type { NodeId } from '../core/ids.ts';
import type { Note } from '../core/note.ts';
import type { Mesh } from './grpc/mesh.ts';
import type { Log } from './log.ts';
import { formatDuplicateNode, formatOutdatedDisk } from './readiness.ts';
import { ServeError } from './serve-error.ts';

/**
 * When two processes compete for one node ID, each reconnects after a random delay up to this limit, so that
 * one of them goes first.
 */
const MAX_RECONNECT_DELAY_MS = 3_000;

/** The part of `LiveNode` that `handleClaimNote` needs. */
interface ClaimingNode {
  readonly id: NodeId;
  readonly mesh: Pick<Mesh, 'reconnect' | 'duplicateAddress'>;
  /** Undefined before the node has joined a ring. */
  readonly runtime: { readonly isReplaced: boolean } | undefined;
  fail(error: Error): void;
}

/**
 * Handles the notes (diagnostic events from the core) about this process's claim: its request to the other
 * nodes to run under its node ID.
 * @param announcedIncarnation the incarnation that this node sent in its handshakes. If it is granted a
 * different one, it reconnects to announce that.
 */
export function handleClaimNote(note: Note, node: ClaimingNode, announcedIncarnation: number): void {
  const { id, mesh } = node;
  if (note.kind === 'claim-granted' && note.incarnation !== announcedIncarnation)
    setImmediate(() => mesh.reconnect());
  if (note.kind === 'superseded') node.fail(new ServeError(formatDuplicateNode(id, mesh.duplicateAddress)));
  if (note.kind !== 'claim-refused' || note.because !== 'taken') return;
  // Two processes that start together may each win some of the grants. Reconnecting releases this one's
  // grants, so that the other process can collect them all.
  setTimeout(() => {
    if (node.runtime?.isReplaced === true) mesh.reconnect();
  }, Math.random() * MAX_RECONNECT_DELAY_MS).unref();
}

/**
 * Logs a note from the core. Notes about the node's claim and the ring get a full sentence; others are logged
 * by kind.
 */
export function logNote(note: Note, log: Log, node: NodeId, duplicateAddress: string | undefined): void {
  switch (note.kind) {
    // These occur for every request, which is too often even for the debug level.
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
    case 'epoch-adopted':
      return logOwners(note, log);
    case 'owners-given-up':
      return log.warn(note, note.kind);
    default:
      return log[note.kind.startsWith('member-') ? 'info' : 'debug'](note, note.kind);
  }
}

/** Logs a new epoch (version of the ring): the start of a change of the owners, or its result. */
function logOwners(note: Extract<Note, { kind: 'epoch-adopted' }>, log: Log): void {
  // `target` is the next set of owners, and is only set while a change is pending.
  const { owners, target } = note;
  if (target === undefined) return log.info(note, 'the ring has these owners');
  const joining = target.filter((node) => !owners.includes(node));
  const leaving = owners.filter((node) => !target.includes(node));
  log.info({ ...note, joining, leaving }, 'the owners of the ring are changing');
}

type Health = 'alive' | 'suspected';

/** Tracks which cluster members are alive or suspected, from the notes of the node's failure detector. */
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

  /** Returns all members, sorted by node ID. */
  all(): readonly { readonly node: NodeId; readonly health: Health }[] {
    return [...this.#members].map(([node, health]) => ({ node, health })).sort((a, b) => a.node - b.node);
  }
}
