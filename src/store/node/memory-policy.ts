/**
 * What a node with a memory limit admits. Its driver refuses operations by `findFullReplica`, and passes the messages
 * of peers through `dropWrites`, since a peer may not know yet that this node is full.
 *
 * | state       | from  | admitted                                                                         |
 * | ----------- | ----- | -------------------------------------------------------------------------------- |
 * | `free`      |       | everything                                                                       |
 * | `full`      | 95 %  | writes that add no key and enlarge no value; their lineages use the reserve      |
 * | `exhausted` | 110 % | only what cannot grow: reads, plain deletions, and plain overwrites              |
 *
 * Invariant: the data passes the end of the reserve only by the requests in progress, and by the lineages of
 * `UNSETTLED_TOMBSTONES` deletions. Repairs can add the tombstones of keys that the node lacks, and cells up to
 * `CELL_SHARE`.
 */
import type { NodeId } from '../../base/model/ids.ts';
import { type Operation, writtenValue } from '../../base/model/operation.ts';
import type { StoredRecord } from '../../base/model/record.ts';
import { textBytes } from './durability/entry-size.ts';
import type { Message, SingleMessage } from './message.ts';
import type { NodeParts } from './node-parts.ts';
import { isCell } from './replication/cell-records.ts';
import { settle } from './replication/consensus-tombstones.ts';
import { chooseProtocol } from './replication/level.ts';
import type { Settings } from './settings.ts';

export type MemoryState = 'free' | 'full' | 'exhausted';

/** Longer values are refused from this fraction of the limit, which leaves room for the writes in flight. */
const FULL_SHARE = 0.95;
/** The reserve ends at this fraction of the limit. */
export const RESERVE_SHARE = 1.1;
/** Cells are dropped only from this fraction, so that the transactions in flight can end. */
const CELL_SHARE = 1.15;

type PolicyParts = Pick<NodeParts, 'view' | 'store' | 'capacity'>;

export class MemoryPolicy {
  readonly #parts: PolicyParts;
  readonly #settings: Settings;
  readonly #limitBytes: number;

  constructor(settings: Settings, parts: PolicyParts) {
    this.#parts = parts;
    this.#settings = settings;
    this.#limitBytes = settings.maxMemoryBytes ?? Infinity;
  }

  /** With a capacity, values make room for each other, and so do not count. */
  get usedBytes(): number {
    const { store, capacity } = this.#parts;
    return store.bytes - (capacity?.evictableBytes ?? 0);
  }

  get state(): MemoryState {
    const share = this.usedBytes / this.#limitBytes;
    if (share >= RESERVE_SHARE) return 'exhausted';
    return share >= FULL_SHARE ? 'full' : 'free';
  }

  /**
   * Returns a replica that has no memory for the operation, and whether that is for its value or for what consensus
   * remembers of it.
   */
  findFullReplica(
    operation: Operation,
    getPeerState: (peer: NodeId) => MemoryState,
  ): { readonly replica: NodeId; readonly lacksRoomFor: 'value' | 'consensus' } | undefined {
    const { kind, key } = operation;
    // Transactions and locks are checked as a whole. Their steps need room even to abort, commit or renew.
    if (kind === 'read' || (kind === 'cas' && isCell(key, this.#settings.cellPrefix))) return undefined;
    const { view } = this.#parts;
    for (const replica of view.getReplicas(key)) {
      const state = replica === view.self ? this.state : getPeerState(replica);
      if (state === 'free') continue;
      if (this.#growsValue({ key, value: writtenValue(operation) }))
        return { replica, lacksRoomFor: 'value' };
      if (state === 'exhausted' && this.#needsReserve(operation))
        return { replica, lacksRoomFor: 'consensus' };
    }
    return undefined;
  }

  /** Whether the operation may leave a token, a promise, or a longer lineage. */
  #needsReserve(operation: Operation): boolean {
    const { kind, key, token } = operation;
    if (isCell(key, this.#settings.cellPrefix)) return true;
    const protocol = chooseProtocol(operation, this.#settings);
    if (protocol === 'consensus') return kind !== 'delete' || token !== undefined;
    return protocol === 'atomic' && this.#parts.store.getPromise(key) !== undefined;
  }

  /** Whether the key is new here, or its value shorter. */
  #growsValue({ key, value }: Pick<StoredRecord, 'key' | 'value'>): boolean {
    if (value === null) return false;
    const currentValue = this.#parts.store.getDurable(key)?.value ?? null;
    return currentValue === null || textBytes(value) > textBytes(currentValue);
  }

  /** Returns the message without the values for which there is no room, as if the network had lost them. */
  dropWrites(message: Message): Message | undefined {
    return this.usedBytes < this.#limitBytes ? message : mapRecords(message, (record) => this.#admit(record));
  }

  #admit(record: StoredRecord): StoredRecord | undefined {
    const { key, value } = record;
    // Even a deletion first makes a cell grow.
    if (isCell(key, this.#settings.cellPrefix))
      return this.usedBytes >= CELL_SHARE * this.#limitBytes && this.#growsValue(record) ? undefined : record;
    if (this.#growsValue(record)) return undefined;
    if (this.state !== 'exhausted') return record;
    // Without this record, reads of the key would find no quorum, and its tombstone could not be purged. So only its
    // lineage goes. The entry of a deletion takes the place of the promise.
    const addedEntries = countEntries(record) - countEntries(this.#parts.store.getDurable(key));
    return addedEntries > (value === null ? 1 : 0) ? settle(record) : record;
  }
}

const countEntries = (record: StoredRecord | undefined): number => record?.lineage?.recent.length ?? 0;

/** Returns the message with each record replaced, or left out. Undefined if nothing is left of the message. */
export function mapRecords(
  message: Message,
  replace: (record: StoredRecord) => StoredRecord | undefined,
): Message | undefined {
  if (message.kind !== 'bundle') return mapRecordsOfSingle(message, replace);
  const messages = message.messages.flatMap((inner) => mapRecordsOfSingle(inner, replace) ?? []);
  return messages.length === 0 ? undefined : { ...message, messages };
}

function mapRecordsOfSingle(
  message: SingleMessage,
  replace: (record: StoredRecord) => StoredRecord | undefined,
): SingleMessage | undefined {
  switch (message.kind) {
    case 'replicate':
    case 'accept':
    case 'hint': {
      const record = replace(message.record);
      return record && { ...message, record };
    }
    case 'store': {
      const records = message.records.flatMap((record) => replace(record) ?? []);
      // A read repair (it has a `request`) is acknowledged as a whole, so it cannot be applied in part. The
      // reply to any other `store` lists the records that were stored.
      const isWhole = records.length === message.records.length;
      return isWhole || (records.length > 0 && message.request === undefined)
        ? { ...message, records }
        : undefined;
    }
    default:
      return message;
  }
}
