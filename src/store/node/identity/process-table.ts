import type { NodeId } from '../../../base/model/ids.ts';
import type { LogEntry } from '../log-entry.ts';
import type { ProcessIdentity } from './identity-message.ts';
import { fromProcessEntry, toProcessEntry } from './process-entry.ts';

/** An earlier process on a disk, and the length of the log when it ended. An empty disk has had no process. */
export interface Predecessor {
  readonly process: ProcessIdentity | undefined;
  readonly logLength: number;
}

/** What a log says about the processes that have run as each node, including its own. */
export class ProcessTable {
  readonly latest = new Map<NodeId, ProcessIdentity>();
  /** The entries at the end of the log that only name a process, each with the process that it has replaced. */
  #tail: {
    readonly entry: LogEntry;
    readonly node: NodeId;
    readonly replaced: ProcessIdentity | undefined;
  }[] = [];

  /** The number of entries that `toEntries` returns. */
  get entryCount(): number {
    return this.#tail.reduce(
      (count, { replaced }) => count + Number(replaced !== undefined),
      this.latest.size,
    );
  }

  /** Returns the entries with which a snapshot must begin and end, to give the same table. */
  toEntries(): { readonly head: readonly LogEntry[]; readonly tail: readonly LogEntry[] } {
    const earlier = new Map<NodeId, ProcessIdentity | undefined>(this.latest);
    for (const { node, replaced } of [...this.#tail].reverse()) earlier.set(node, replaced);
    return {
      head: [...earlier].flatMap(([node, process]) => (process ? [toProcessEntry(node, process)] : [])),
      tail: this.#tail.map(({ entry }) => entry),
    };
  }

  /** Call this for every entry of the log. Returns whether the entry names a process. */
  apply(entry: LogEntry): boolean {
    const process = entry.kind === 'hint-over' ? fromProcessEntry(entry) : undefined;
    if (entry.kind !== 'hint-over' || process === undefined) {
      if (this.#tail.length > 0) this.#tail = [];
      return false;
    }
    this.#tail.push({ entry, node: entry.owner, replaced: this.latest.get(entry.owner) });
    this.latest.set(entry.owner, process);
    return true;
  }

  /**
   * Lists the last process that has stored something on this disk, and then all that have started since. The log does
   * not show whether those were granted, so they are no evidence that the disk is the newest.
   */
  listPredecessors(self: NodeId, logLength: number): readonly Predecessor[] {
    const tailStart = Math.max(0, logLength - this.#tail.length);
    const earlier = this.#tail.flatMap(({ node, replaced }, index) =>
      node === self ? [{ process: replaced, logLength: tailStart + index }] : [],
    );
    return [...earlier, { process: this.latest.get(self), logLength }];
  }
}
