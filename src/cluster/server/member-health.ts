import type { NodeId } from '../../base/model/ids.ts';
import type { Note } from '../../store/node/note.ts';

type Health = 'alive' | 'suspected';

/** Tracks which members are alive or suspected, for the status routes and the metrics. */
export class MemberHealth {
  readonly #healthByNode = new Map<NodeId, Health>();

  constructor(ownId: NodeId) {
    this.#healthByNode.set(ownId, 'alive');
  }

  get byNode(): ReadonlyMap<NodeId, Health> {
    return this.#healthByNode;
  }

  /** Applies a note (a diagnostic event of the core), if it comes from the failure detector. */
  apply(note: Note): void {
    if (note.kind === 'member-joined' || note.kind === 'member-cleared')
      this.#healthByNode.set(note.member, 'alive');
    else if (note.kind === 'member-suspected') this.#healthByNode.set(note.member, 'suspected');
    else if (note.kind === 'member-removed') this.#healthByNode.delete(note.member);
  }
}
