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
 * A node is also `exhausted` while its `HeapData` takes 110 % of `maxHeapBytes`.
 *
 * Invariant: writes take the data past the end of the reserve only by the requests in progress, and by the lineages of
 * `UNSETTLED_TOMBSTONES` deletions. Cells can grow up to `CELL_SHARE`. Records that the cluster has already may go further:
 *
 * | record of                         | admitted while                                                              |
 * | --------------------------------- | --------------------------------------------------------------------------- |
 * | a repair                          | the live data is below the limit, and all data below `CEILING_SHARE`        |
 * | a repair during a ring change     | the live data is below `HANDOVER_SHARE`, and all data below `CEILING_SHARE` |
 * | a read that has no other quorum   | all data is below `CEILING_SHARE`, or less than `READ_BYTES` over the limit |
 *
 * The README of `ownership` has the reasons.
 */
import type { Key, NodeId } from '../../base/model/ids.ts';
import { type Operation, writtenValue } from '../../base/model/operation.ts';
import type { StoredRecord } from '../../base/model/record.ts';
import type { CapacityLimit } from './cache/capacity-limit.ts';
import { textBytes } from './durability/entry-size.ts';
import { HeapData } from './heap-data.ts';
import type { Message, SingleMessage } from './message.ts';
import type { MemoryFigures } from './ownership/report-message.ts';
import { isCell } from './replication/cell-records.ts';
import { settle } from './replication/consensus-tombstones.ts';
import { chooseProtocol } from './replication/level.ts';
import type { RecordStore } from './replication/record-store.ts';
import type { RingView } from './ring/ring-view.ts';
import type { Settings } from './settings.ts';

export type MemoryState = 'free' | 'full' | 'exhausted';

/** Longer values are refused from this fraction of the limit, which leaves room for the writes in flight. */
export const FULL_SHARE = 0.95;
/** The reserve ends at this fraction of the limit. */
export const RESERVE_SHARE = 1.1;
/** Cells are dropped only from this fraction, so that the transactions in flight can end. */
const CELL_SHARE = 1.15;
/** An owner gains keys before it may drop others. This leaves room for that, even at the end of the reserve. */
const HANDOVER_SHARE = 1.25;
/** By default, the memory has twice the limit. Three owners that take over from a fourth at the end of their reserve reach 147 %. */
export const CEILING_SHARE = 1.5;
/** With a small limit, the large values that were in flight when the nodes became full can exceed the ceiling. */
const READ_BYTES = 16 * 1024 * 1024;

export function hasRoomForHandover(figures: MemoryFigures): boolean {
  return hasRoomForRepair(figures, HANDOVER_SHARE);
}

/** Tombstones count only toward the ceiling: they are purged after the repair, and never without it. */
function hasRoomForRepair({ limitBytes, usedBytes, liveBytes }: MemoryFigures, liveShare: number): boolean {
  return liveBytes < liveShare * limitBytes && usedBytes < CEILING_SHARE * limitBytes;
}

/** Why a peer sends a record: a client writes it, a client's read must store it on a quorum, or this node lacks it. */
type RecordPurpose = 'write' | 'read' | 'repair';
type GetPeerState = (peer: NodeId) => MemoryState;

interface PolicyParts {
  readonly view: RingView;
  readonly store: RecordStore;
  readonly capacity: CapacityLimit | undefined;
}

export class MemoryPolicy {
  readonly #parts: PolicyParts;
  readonly #settings: Settings;
  readonly #limitBytes: number;
  readonly #heapData: HeapData | undefined;

  constructor(settings: Settings, parts: PolicyParts) {
    this.#parts = parts;
    this.#settings = settings;
    this.#limitBytes = settings.maxMemoryBytes ?? Infinity;
    this.#heapData = settings.maxHeapBytes === undefined ? undefined : new HeapData(parts.store);
  }

  /** Infinity unless the limit exceeds the heap's allowance. */
  get maxHeapBytes(): number {
    return this.#settings.maxHeapBytes ?? Infinity;
  }

  get isHeapFull(): boolean {
    return (this.#heapData?.bytes ?? 0) >= RESERVE_SHARE * this.maxHeapBytes;
  }

  /** With a capacity, values make room for each other, and so do not count. */
  get usedBytes(): number {
    const { store, capacity } = this.#parts;
    return store.bytes - (capacity?.evictableBytes ?? 0);
  }

  get figures(): MemoryFigures {
    const { store, capacity } = this.#parts;
    const liveBytes = store.log.state.getLiveBytes() - (capacity?.evictableBytes ?? 0);
    return { limitBytes: this.#limitBytes, usedBytes: this.usedBytes, liveBytes };
  }

  get state(): MemoryState {
    const share = this.usedBytes / this.#limitBytes;
    if (share >= RESERVE_SHARE || this.isHeapFull) return 'exhausted';
    return share >= FULL_SHARE ? 'full' : 'free';
  }

  /**
   * Returns a replica that has no memory for the operation, and whether that is for its value or for what consensus
   * remembers of it.
   */
  findFullReplica(
    operation: Operation,
    getPeerState: GetPeerState,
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
  dropWrites(message: Message, getPeerState: GetPeerState): Message | undefined {
    if (this.usedBytes < this.#limitBytes) return message;
    return mapRecords(message, (record, purpose) =>
      this.#hasRoom(record, purpose, getPeerState) ? this.#trimLineage(record) : undefined,
    );
  }

  #hasRoom(record: StoredRecord, purpose: RecordPurpose, getPeerState: GetPeerState): boolean {
    const { key } = record;
    const { view, store } = this.#parts;
    const { figures } = this;
    const { usedBytes, limitBytes } = figures;
    if (
      purpose === 'repair' &&
      store.getOutline(key) === undefined &&
      usedBytes >= CEILING_SHARE * limitBytes
    )
      return false;
    if (!this.#growsValue(record)) return true;
    // Even a deletion first makes a cell grow.
    if (isCell(key, this.#settings.cellPrefix) && usedBytes < CELL_SHARE * limitBytes) return true;
    if (purpose === 'repair')
      return view.epoch?.target === undefined ? hasRoomForRepair(figures, 1) : hasRoomForHandover(figures);
    const readCeiling = Math.max(CEILING_SHARE * limitBytes, limitBytes + READ_BYTES);
    return purpose === 'read' && usedBytes < readCeiling && this.#isNeededForQuorum(key, getPeerState);
  }

  /** Whether the other replicas that are up and have room are too few to confirm a record. */
  #isNeededForQuorum(key: Key, getPeerState: GetPeerState): boolean {
    const { view } = this.#parts;
    const quorum = view.getQuorum(key, 'write');
    const hasRoom = (node: NodeId) => node !== view.self && view.isUp(node) && getPeerState(node) === 'free';
    return !quorum.isReachedBy(quorum.replicas.filter(hasRoom));
  }

  #trimLineage(record: StoredRecord): StoredRecord {
    const { key, value } = record;
    if (this.state !== 'exhausted' || isCell(key, this.#settings.cellPrefix)) return record;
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
  replace: (record: StoredRecord, purpose: RecordPurpose) => StoredRecord | undefined,
): Message | undefined {
  if (message.kind !== 'bundle') return mapRecordsOfSingle(message, replace);
  const messages = message.messages.flatMap((inner) => mapRecordsOfSingle(inner, replace) ?? []);
  return messages.length === 0 ? undefined : { ...message, messages };
}

function getPurpose(
  message: Extract<SingleMessage, { kind: 'replicate' | 'accept' | 'hint' | 'store' }>,
): RecordPurpose {
  // A ballot with the verb `read` stores the current value again.
  const isCopy = message.kind === 'store' || (message.kind === 'accept' && message.verb === 'read');
  if (!isCopy) return 'write';
  return message.request === undefined ? 'repair' : 'read';
}

function mapRecordsOfSingle(
  message: SingleMessage,
  replace: (record: StoredRecord, purpose: RecordPurpose) => StoredRecord | undefined,
): SingleMessage | undefined {
  switch (message.kind) {
    case 'replicate':
    case 'accept':
    case 'hint': {
      const record = replace(message.record, getPurpose(message));
      return record && { ...message, record };
    }
    case 'store': {
      const records = message.records.flatMap((record) => replace(record, getPurpose(message)) ?? []);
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
