import type { NodeId } from '../../base/model/ids.ts';
import { type Operation, writtenValue } from '../../base/model/operation.ts';
import {
  FULL_SHARE,
  type MemoryPolicy,
  type MemoryState,
  mapRecords,
} from '../../store/node/memory-policy.ts';
import type { Message, SingleMessage } from '../../store/node/message.ts';
import { LAN } from '../../store/node/profiles.ts';
import { findRemovalProblem } from './headroom-advice.ts';
import type { LiveNode } from './live-node.ts';
import type { Log } from './log.ts';
import { Problem } from './rest/problem.ts';
import {
  fitsWholeHeap,
  getDataShare,
  getHeapBytes,
  getHeapShare,
  getMachineBytes,
} from './runtime/heap-size.ts';
import { ServeError } from './serve-error.ts';

const MEGABYTE = 1024 * 1024;
/**
 * Limit on writes waiting for the disk, as a fraction of the memory limit or the heap's share, whichever is less. The other
 * replicas can acknowledge writes without this node, so with a slow or full disk its backlog would otherwise
 * grow forever.
 */
const BACKLOG_SHARE = 0.25;
/** How often the node checks whether it is near the limit, and tells its peers about a change. */
const CHECK_INTERVAL_MS = 200;
/** For how long a deleted key is remembered at least. One tick is one millisecond. */
const TOMBSTONE_MINUTES = LAN.minTombstoneTicks / 60_000;

const HEAP_CURE = 'a larger heap (NODE_OPTIONS=--max-old-space-size=MB)';

/**
 * Returns the memory for the data of one of the processes in a container, if that is less than its heap allows. Node's
 * heap has at least 262 MB by default, however small the container is.
 */
export function findContainerShare(processCount: number): number | undefined {
  // Without a limit, Node reports 0.
  const processBytes = (process.constrainedMemory() || Infinity) / processCount;
  return processBytes < getHeapBytes() ? getDataShare(processBytes) : undefined;
}

/**
 * Returns the memory limit for a node's data: `--max-memory` if given, otherwise about half of the heap or of
 * the container.
 * @throws ServeError if the requested limit exceeds both the memory of the machine or container, and the heap's
 */
export function getMemoryLimit(
  requestedBytes: number | undefined,
  log: Pick<Log, 'warn'>,
  machineBytes = getMachineBytes(),
  nodeCount = 1,
): number {
  if (requestedBytes === undefined) return findContainerShare(1) ?? getHeapShare();
  const safeBytes = getDataShare(machineBytes / nodeCount);
  if (requestedBytes <= safeBytes) return requestedBytes;
  const why = `--max-memory is ${formatMegabytes(requestedBytes)}${nodeCount > 1 ? ` for each of ${nodeCount} nodes` : ''}, but this machine or container has ${formatMegabytes(machineBytes)} of memory: lower it to ${Math.floor(safeBytes / MEGABYTE)}MB, or provide more memory`;
  // A node that has run with this limit and a heap to match, perhaps on swap space, must start again.
  if (requestedBytes * nodeCount > machineBytes && !fitsWholeHeap(requestedBytes)) throw new ServeError(why);
  log.warn({ why }, 'the node may run out of memory before it refuses writes');
  return requestedBytes;
}

/**
 * Keeps a node from running out of memory, by hooking into its request queue and its incoming peer messages.
 * It limits two things:
 *
 * The data, by the rules of `MemoryPolicy`. For these, it tells its peers how full it is.
 *
 * The backlog of writes that wait for the disk. If it is full, the node accepts no writes at all. The other
 * replicas still do, and send it the records later.
 */
export class MemoryLimit {
  readonly #node: LiveNode;
  readonly limitBytes: number;
  readonly #maxBacklogBytes: number;
  readonly #log: Log;
  readonly #timer: NodeJS.Timeout;
  readonly #getPeerState = (peer: NodeId): MemoryState => this.#node.mesh.getPeerMemoryState(peer);
  #announcedState: MemoryState = 'free';

  constructor(node: LiveNode, limitBytes: number, log: Log) {
    this.#node = node;
    this.limitBytes = limitBytes;
    this.#maxBacklogBytes = BACKLOG_SHARE * Math.min(limitBytes, getHeapShare());
    this.#log = log;
    node.requestQueue.checkOperation = (operation) => this.#checkOperation(operation);
    node.mesh.filterMessage = (message) => {
      // Many ballots fit into one interval, and each may leave a promise.
      this.#announceState();
      if (this.#isBacklogFull) return dropAllWrites(message);
      return node.core === undefined ? message : node.core.memory.dropWrites(message, this.#getPeerState);
    };
    this.#timer = setInterval(() => this.#announceState(), CHECK_INTERVAL_MS).unref();
  }

  /** A warning for the operator while writes are being refused; otherwise undefined. */
  get warning(): string | undefined {
    const memory = this.#node.core?.memory;
    if (memory?.isHeapFull === true)
      return `locks, hints and recent conditional writes of missing keys fill the ${formatMegabytes(getHeapShare())} that the heap allows them, so writes that add data are refused: release locks and wait a minute, or restart it with ${HEAP_CURE}${this.#formatAbsentOwners()}`;
    if (memory !== undefined && memory.state !== 'free')
      return `the data takes ${formatMegabytes(memory.usedBytes)} of the ${formatMegabytes(this.limitBytes)} allowed by --max-memory, so writes that add data are refused: delete keys, add nodes, or restart it with a higher limit${formatLiveShare(memory)}${this.#formatAbsentOwners()}`;
    if (this.#isBacklogFull)
      return 'too many writes wait for the disk, so further ones are refused: check that disk';
    return undefined;
  }

  close(): void {
    clearInterval(this.#timer);
  }

  get #isBacklogFull(): boolean {
    return (this.#node.core?.storageSize.unsyncedBytes ?? 0) >= this.#maxBacklogBytes;
  }

  #announceState(): void {
    const state = this.#node.core?.memory.state ?? 'free';
    const previousState = this.#announcedState;
    if (state === previousState) return;
    this.#announcedState = state;
    this.#node.mesh.sendMemoryState(state);
    if (previousState === 'free') this.#log.warn({ why: this.warning }, 'no memory left for more data');
    else if (state === 'free') this.#log.info({}, 'memory is available again');
  }

  /** Throws `Problem` if a replica of the key has no memory for the value, or this one's backlog is full. */
  #checkOperation(operation: Operation): void {
    const value = writtenValue(operation);
    const { core } = this.#node;
    const isWrite = operation.kind !== 'read';
    if (isWrite && this.#isBacklogFull && core?.getReplicas(operation.key).includes(this.#node.id) === true)
      throw new Problem(
        503,
        'Disk too slow',
        `too many writes wait for the disk of node ${this.#node.id}; nothing was changed: retry at another node, and check that disk`,
      );
    if (core === undefined) return;
    if (value !== null && !core.fitsCapacity({ key: operation.key, value }))
      throw new Problem(
        413,
        'Too large',
        'the value is larger than --capacity or --max-memory; nothing was changed: store less, or raise that limit',
      );
    const full = core.memory.findFullReplica(operation, this.#getPeerState);
    if (full === undefined) return;
    const isOwn = full.replica === this.#node.id;
    if (isOwn && core.memory.isHeapFull)
      throw new Problem(
        507,
        'No memory left',
        `node ${full.replica}, a replica of ${operation.key}, has no room left in its heap, which locks, hints and recent conditional writes of missing keys fill; nothing was changed: release locks and retry in a minute, or restart that node with ${HEAP_CURE}${this.#formatAbsentOwners()}`,
      );
    // A peer announces that it is full, but not why.
    const otherCause = isOwn ? '' : `, or with ${HEAP_CURE} if its /ready names the heap`;
    const [purpose, deletion] =
      full.lacksRoomFor === 'value'
        ? ['', 'delete keys']
        : [
            ' for what consensus remembers of a write',
            'delete keys in /kv without a condition or an Idempotency-Key',
          ];
    throw new Problem(
      507,
      'No memory left',
      `node ${full.replica}, a replica of ${operation.key}, has no memory left${purpose}; nothing was changed: ${deletion}, add nodes, or restart that node with a higher --max-memory${otherCause}. A deleted key still takes some memory for at least ${TOMBSTONE_MINUTES} minutes, so deleting small values frees little at first${this.#formatAbsentOwners()}`,
    );
  }

  #formatAbsentOwners(): string {
    const { unreachableOwners, address, core } = this.#node;
    return unreachableOwners
      .map((id) => {
        const remedy =
          findRemovalProblem(core, id, 'by-hand') === undefined
            ? `run orrery store remove-node ${id} --dead --at ${address}`
            : 'add a node in its place';
        return `. Deleted keys stay in memory while node ${id} is absent: start it, or ${remedy}`;
      })
      .join('');
  }
}

/** Returns the message without all that would add to the log; undefined if nothing is left. */
function dropAllWrites(message: Message): Message | undefined {
  const messages = (message.kind === 'bundle' ? message.messages : [message]).filter(isHarmless);
  if (messages.length === 0) return undefined;
  return mapRecords(message.kind === 'bundle' ? { ...message, messages } : message, () => undefined);
}

/** `prepare` appends a Paxos promise to the log, and `offer` leads to records that would be dropped. */
function isHarmless(message: SingleMessage): boolean {
  const { kind } = message.kind === 'limited' ? message.read : message;
  return kind !== 'prepare' && kind !== 'offer';
}

/** Says nothing if a purge would free too little to end the refusals. */
function formatLiveShare({ figures: { liveBytes, limitBytes } }: MemoryPolicy): string {
  return liveBytes < FULL_SHARE * limitBytes
    ? `. Live keys take only ${Math.ceil((100 * liveBytes) / limitBytes)} % of the limit, and deleted ones are purged once they are ${TOMBSTONE_MINUTES} minutes old`
    : '';
}

function formatMegabytes(bytes: number): string {
  return bytes < MEGABYTE / 2 ? `${bytes} bytes` : `${Math.round(bytes / MEGABYTE)} MB`;
}
