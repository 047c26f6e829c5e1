/** How a live node reacts to notes, the diagnostic events of the core, and how it logs them. */
import type { NodeId } from '../../base/model/ids.ts';
import type { Note } from '../../store/node/note.ts';
import type { Mesh } from './grpc/mesh.ts';
import { formatStuckChange } from './headroom-advice.ts';
import type { Log } from './log.ts';
import { formatDuplicateNode, formatOutdatedDisk } from './readiness.ts';
import { ServeError } from './serve-error.ts';

/** The part of `LiveNode` that `handleClaimNote` needs. */
interface ClaimingNode {
  readonly id: NodeId;
  readonly mesh: Pick<Mesh, 'reconnect' | 'duplicateAddress'>;
  fail(error: Error): void;
}

/**
 * Handles the notes about this process's claim: its request to the other nodes to run under its node ID.
 * @param announcedIncarnation the incarnation that this node sent in its handshakes. If it is granted a
 * different one, it reconnects to announce that.
 */
export function handleClaimNote(note: Note, node: ClaimingNode, announcedIncarnation: number): void {
  const { id, mesh } = node;
  if (note.kind === 'claim-granted' && note.incarnation !== announcedIncarnation)
    setImmediate(() => mesh.reconnect());
  // A majority has accepted a later process as this node.
  if (note.kind === 'superseded') node.fail(new ServeError(formatDuplicateNode(id, mesh.duplicateAddress)));
}

/** Logs a note. Those about the node's claim and the ring get a sentence; others are logged by kind. */
export function logNote(note: Note, log: Log, node: NodeId, duplicateAddress: string | undefined): void {
  switch (note.kind) {
    // The verdicts of a replica and of the coordinator on each request: too many even for the debug level.
    case 'operation-judged':
    case 'operation-decided':
      return;
    case 'claim-granted':
      return log.info({ node, incarnation: note.incarnation }, 'the node is up');
    case 'claim-refused':
      return log.warn(
        note,
        note.because === 'taken'
          ? `waiting for an earlier process to time out. If this takes over a minute, ${formatDuplicateNode(node, duplicateAddress)}`
          : formatOutdatedDisk(node),
      );
    case 'epoch-adopted':
      return logOwners(note, log);
    // The ring changes without owners that an operator has declared lost.
    case 'owners-given-up':
      return log.warn(note, note.kind);
    case 'change-stuck':
      return log.warn(note, formatStuckChange(note.owner));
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
