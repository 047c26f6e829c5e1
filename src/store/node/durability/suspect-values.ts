import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { KeyVersion, Version } from '../../../base/model/version.ts';
import { Column } from '../../../base/packed/column.ts';
import type { CoreMessageOf } from '../core/message.ts';
import type { Effects } from '../effect.ts';
import type { PurgeLedger } from '../repair/purge-ledger.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';

/**
 * The values and hints of a disk that has lost entries, such as an old copy. They may have been deleted and purged since,
 * and a new epoch has voided the floors that would refuse them. So a value is not passed on before an intact peer has
 * listed its key. It is dropped if an intact replica lacks it, and it is no newer than all that was purged.
 *
 * Dropping is safe for an acknowledged write too: the node answers for no key until it has relearned the keys of all peers.
 */
export class SuspectValues {
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #ledger: PurgeLedger;
  /** 1 for the rows that had a value at the start, until a peer lists their key. */
  readonly #unlisted = new Column();
  /** The intact peers that have listed all their keys, and have sent their purge history. */
  readonly #witnesses = new Set<NodeId>();

  constructor(view: RingView, store: RecordStore, ledger: PurgeLedger) {
    this.#view = view;
    this.#store = store;
    this.#ledger = ledger;
    for (const row of store.log.state.records.rowsFrom('', 'marked')) this.#unlisted.set(row, 1);
    store.addListener(
      (_key, before, _after, row) => {
        if (before === undefined && this.#unlisted.get(row) === 1) this.#unlisted.set(row, 0);
      },
      /* onCleared */ () => {},
    );
  }

  addListed(entries: readonly KeyVersion[]): void {
    for (const { key } of entries) {
      const row = this.#store.log.state.records.findRow(key);
      if (row !== undefined) this.#unlisted.set(row, 0);
    }
  }

  mayBePurged({ counter }: Version): boolean {
    return this.#witnesses.size === 0 || counter <= this.#ledger.history.maxCounter;
  }

  /** Returns a peer's request for records without those that must not be passed on yet. The peer asks again. */
  filterWanted(message: CoreMessageOf<'offered'>): CoreMessageOf<'offered'> {
    return { ...message, wanted: message.wanted.filter(({ key }) => !this.#withholds(key)) };
  }

  /** Without another replica that is up, nobody could clear the value, and the removal of lost owners must still end. */
  #withholds(key: Key): boolean {
    const row = this.#store.log.state.records.findRow(key);
    const isUnlisted = row !== undefined && this.#unlisted.get(row) === 1;
    const version = isUnlisted ? this.#store.getOutline(key)?.version : undefined;
    if (version === undefined || !this.mayBePurged(version)) return false;
    const view = this.#view;
    return view.getCurrentReplicas(key).some((replica) => replica !== view.self && view.isUp(replica));
  }

  /** Drops what the peer shows to be deleted. */
  addWitness(peer: NodeId, effects: Effects): void {
    if (this.#witnesses.has(peer)) return;
    this.#witnesses.add(peer);
    const store = this.#store;
    const { records } = store.log.state;
    for (const row of records.rows()) {
      if (this.#unlisted.get(row) === 0) continue;
      const key = records.getKeyAt(row);
      if (!this.#view.getCurrentReplicas(key).includes(peer)) continue;
      const record = store.getRemovable(key);
      if (record === undefined || !this.mayBePurged(record.version)) continue;
      effects.note({ kind: 'value-refuted', key, version: record.version });
      store.drop(key, effects);
    }
    for (const { owner, record } of [...store.log.state.hints]) {
      const { key, version } = record;
      if (!this.mayBePurged(version)) continue;
      effects.note({ kind: 'hint-dropped', owner, key, reason: 'expired' });
      store.log.append({ kind: 'hint-over', owner, key, version }, effects);
    }
  }
}
