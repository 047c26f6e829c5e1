import { randomInt } from 'node:crypto';
import type { NodeId } from '../../base/model/ids.ts';
import type { StoredRecord } from '../../base/model/record.ts';
import { isReserved } from '../../base/model/reserved-keys.ts';
import type { Tick } from '../../base/model/time.ts';
import type { BootPlan } from '../../store/node/cluster/cluster-entry.ts';
import type { IndexedState } from '../../store/node/durability/indexed-state.ts';
import type { LogEntry } from '../../store/node/log-entry.ts';
import type { Node } from '../../store/node/node.ts';
import type { Note } from '../../store/node/note.ts';
import type { Epoch } from '../../store/node/ownership/epoch.ts';
import type { RingChangeRequest } from '../../store/node/ownership/ring-change-request.ts';
import { LAN } from '../../store/node/profiles.ts';
import { getShortestLife } from '../../store/node/repair/tombstone-life.ts';
import { formatMissingOwners, listStrandedOwners, warnOfAbsentOwners } from './absent-owners.ts';
import { ClaimBackoff } from './claim-backoff.ts';
import { ClusterJoiner, type ClusterJoinerOptions } from './cluster-joiner.ts';
import { countExpectedNodes } from './configuration.ts';
import type { FaultInjection } from './fault-injection/fault-injection.ts';
import { AddressBook } from './grpc/address-book.ts';
import { loadTalkMethod } from './grpc/frame.ts';
import { Mesh } from './grpc/mesh.ts';
import { Incarnation, type IncarnationOptions, MAX_RANDOM } from './incarnation.ts';
import { MemberHealth } from './member-health.ts';
import { handleClaimNote, logNote } from './notes.ts';
import { checkServing, findUnreadyReason } from './readiness.ts';
import { LogReplay } from './replay-log.ts';
import { Problem } from './rest/problem.ts';
import { RingMembership } from './ring-membership.ts';
import { type Clock, createClock } from './runtime/clock.ts';
import { getReadLimit, ReadBudget } from './runtime/read-budget.ts';
import { RequestQueue } from './runtime/request-queue.ts';
import type { Runtime } from './runtime/runtime.ts';
import { WatchRegistry } from './runtime/watchers.ts';
import { StallDetector } from './stall-detector.ts';
import { DiskDelays } from './storage/disk-delays.ts';
import type { Recovery } from './storage/engine.ts';
import type { DataFolder } from './storage/folder.ts';
import { GroupCommit } from './storage/group-commit.ts';
import { StorageError } from './storage/storage-error.ts';
import type { TlsFiles } from './tls.ts';
import type { Tokens } from './tokens.ts';
import type { Tracing } from './tracing/tracing.ts';

/** How long `close` waits for requests in flight. */
const DRAIN_TIMEOUT_MS = 2_000;

export interface LiveNodeOptions extends ClusterJoinerOptions, IncarnationOptions {
  readonly folder: DataFolder;
  readonly recovery: Recovery;
  /** Undefined if TLS is off. */
  readonly tls: TlsFiles | undefined;
  readonly tokens: Tokens;
  readonly tracing: Tracing | undefined;
  /** Called once on a fatal error, after which the node's state is no longer valid. */
  readonly onFailure: (error: Error) => void;
}

/**
 * A store node in a real process. It owns what lasts as long as the process: the data folder, the peer
 * connections and the queue of client requests. `openServer` creates it and puts the HTTP and gRPC APIs in
 * front.
 *
 * The node starts idle. Once `ClusterJoiner` has found a cluster it calls `boot`, which creates the
 * `Incarnation` that runs the core state machine.
 */
export class LiveNode {
  readonly requestQueue: RequestQueue;
  readonly #logReplyError = (error: unknown): void =>
    this.#options.log.error({ err: error }, 'internal error while sending a reply');
  readonly watchers: WatchRegistry;
  readonly memberHealth: MemberHealth;
  readonly addressBook: AddressBook;
  readonly mesh: Mesh;
  readonly joiner: ClusterJoiner;
  readonly folder: DataFolder;
  readonly ringMembership: RingMembership;
  readonly diskStall: StallDetector;
  readonly diskDelays: DiskDelays;
  /** The advertised `host:port` for peers and clients. */
  readonly address: string;
  /** How many notes (diagnostic events) of each kind the core has emitted. Exported as metrics. */
  readonly noteCounts: Partial<Record<Note['kind'], number>> = {};
  /** The message of the fatal error, if there was one. */
  failure: string | undefined;
  isClosing = false;
  /** Hook of `AtomicService`. Called during a step of the core, for each record of a cell that it stores. */
  onCellStored: (record: StoredRecord) => void = () => {};
  readonly #options: LiveNodeOptions;
  readonly #claimBackoff = new ClaimBackoff((owner) => this.mesh.disconnect(owner));
  readonly #groupCommit: GroupCommit;
  readonly #clock: Clock;
  /** Lets peers tell this process from another one that uses the same node ID. */
  readonly #processNonce = randomInt(1, MAX_RANDOM);
  #incarnation: Incarnation | undefined;
  /** The runtime while it accepts client requests and joining nodes; otherwise undefined. */
  #servingRuntime: Runtime | undefined;
  /** The content of the log. The core keeps its state up to date after the boot. */
  #replay: LogReplay;
  #stopOwnerChecks: () => void = () => {};
  #checkTimer: NodeJS.Timeout | undefined;

  constructor(options: LiveNodeOptions, replay: LogReplay) {
    const { configuration, folder, address, tracing, faultInjection } = options;
    this.#options = options;
    this.#replay = replay;
    this.folder = folder;
    this.#clock = faultInjection?.wrapClock(createClock()) ?? createClock();
    this.address = address;
    this.requestQueue = new RequestQueue(
      () => this.#servingRuntime,
      configuration.operationTimeoutMs,
      new ReadBudget(getReadLimit(), configuration.maxValueBytes),
      tracing?.bind,
    );
    this.watchers = new WatchRegistry(
      () => this.#servingRuntime,
      () => this.unreadyReason,
      this.#logReplyError,
      // A tick is one millisecond.
      getShortestLife({ ...LAN, maxMemoryBytes: Infinity, ...faultInjection?.settings }),
    );
    this.memberHealth = new MemberHealth(folder.nodeId);
    this.addressBook = new AddressBook(folder.peers.filter((peer) => peer.node !== folder.nodeId));
    this.mesh = this.#createMesh();
    this.requestQueue.peers = this.mesh;
    this.requestQueue.checkServing = () => checkServing(this, countExpectedNodes(configuration));
    this.ringMembership = new RingMembership(this, folder.removalMarker, options.log);
    this.diskStall = new StallDetector(options.log);
    this.diskDelays = new DiskDelays(options.log);
    this.#groupCommit = this.#createGroupCommit();
    this.joiner = new ClusterJoiner(this.#options, this);
  }

  /** Connects to peers and looks for a cluster. The core runs only after `boot`. */
  start(): void {
    const { folder, recovery, log } = this.#options;
    const { tornCount, corruptCount } = recovery;
    folder.watchLock((error) => this.fail(error));
    if (tornCount + corruptCount > 0)
      log.warn({ torn: tornCount, corrupt: corruptCount }, 'part of the log is unreadable');
    this.joiner.start();
    this.mesh.start();
    this.#stopOwnerChecks = warnOfAbsentOwners(this, log);
    this.#checkTimer = setInterval(() => {
      this.diskStall.check(this.#groupCommit.writeInFlight);
      this.ringMembership.check();
      this.#claimBackoff.check(this.runtime?.gatedNode.listSplitGrants(this.#clock.now()) ?? []);
    }, 1_000);
  }

  get id(): NodeId {
    return this.folder.nodeId;
  }

  /** The node's clock, in Unix milliseconds. It never runs backward. */
  get now(): Tick {
    return this.#clock.now();
  }

  /** The settings that a torture test has changed. */
  get injectedSettings(): FaultInjection['settings'] | undefined {
    return this.#options.faultInjection?.settings;
  }

  get runtime(): Runtime | undefined {
    return this.#incarnation?.runtime;
  }

  /** The core state machine. Undefined until the other nodes have granted this process its node ID. */
  get core(): Node | undefined {
    return this.runtime?.core;
  }

  get isServing(): boolean {
    return this.#servingRuntime !== undefined;
  }

  get replicationFactor(): number | undefined {
    return this.folder.replicationFactor;
  }

  get storage(): DataFolder['storage'] {
    return this.folder.storage;
  }

  /** Why the node is not ready, with advice for the operator; undefined if it is ready. */
  get unreadyReason(): string | undefined {
    if (this.failure !== undefined) return `it has failed: ${this.failure}`;
    if (this.isClosing) return 'it is being stopped';
    return (
      this.diskDelays.unreadyReason ??
      this.diskStall.unreadyReason ??
      this.joiner.conflict ??
      this.ringMembership.unreadyReason ??
      findUnreadyReason({
        node: this.id,
        runtime: this.runtime,
        missingOwners: formatMissingOwners(this),
        isEpochConfirmed: this.joiner.entry.isEpochConfirmed,
        expectedNodes: countExpectedNodes(this.#options.configuration),
        unreachableOwners: this.unreachableOwners,
        strandedOwners: listStrandedOwners(this),
        lastDisconnectAt: this.mesh.lastDisconnectAt,
        duplicateAddress: this.mesh.duplicateAddress,
        foundingAdvice: this.joiner.foundingAdvice,
        lastFailureByAddress: this.joiner.lastFailureByAddress,
      })
    );
  }

  /** The ring owners that this node has no connection to. */
  get unreachableOwners(): readonly NodeId[] {
    const reachableNodes = new Set([this.id, ...this.mesh.connected()]);
    const owners = this.runtime?.epoch?.owners ?? [];
    return owners.flatMap(({ id }) => (reachableNodes.has(id) ? [] : [id]));
  }

  /** The current epoch (version of the ring). Throws a 503 `Problem` if the node does not know it yet. */
  get epoch(): Epoch {
    const epoch = this.runtime?.epoch;
    if (epoch === undefined)
      throw new Problem(503, 'Not ready', this.unreadyReason ?? 'it does not know the ring yet');
    return epoch;
  }

  /** Returns a node's `host:port`, or null if it is unknown. */
  addressOf(node: NodeId): string | null {
    if (node === this.id) return this.address;
    return this.addressBook.get(node)?.address ?? null;
  }

  /** Submits an operator's ring change. The core retries it until it takes effect or this process exits. */
  requestRingChange(request: RingChangeRequest): void {
    this.#options.log.info({ request }, 'an operator requests a change of the ring');
    this.runtime?.requestRingChange(request);
  }

  getState(): IndexedState {
    return this.#replay.state;
  }

  /** For `ClusterJoiner`: starts the core from the recovered log. */
  boot(plan: BootPlan): void {
    this.#incarnation = new Incarnation(
      this.#options,
      {
        processNonce: this.#processNonce,
        ...plan,
        replay: this.#replay,
        nextIndex: this.#groupCommit.nextIndex,
      },
      {
        clock: this.#clock,
        send: (to, message) => this.mesh.send(to, message),
        append: (index, entry) => this.#append(index, entry),
        snapshot: (upTo, snapshot) => this.#groupCommit.snapshot(upTo, snapshot),
        note: (note) => this.#handleNote(note),
        onReplyError: this.#logReplyError,
        onRequest: this.#options.tracing?.onRequest,
        onFailure: (error) => this.fail(error),
      },
    );
    this.#servingRuntime = this.#incarnation.runtime;
    this.#servingRuntime.start();
    this.ringMembership.onBoot();
  }

  /** Refuses clients and joining nodes from now on: after a failure, or a conflict with another cluster. */
  stopServing(): void {
    this.#servingRuntime = undefined;
    this.watchers.close();
  }

  /** For `ClusterJoiner`: discards the runtime and its data, as if the node had never been in a cluster. */
  reset(): void {
    this.stopServing();
    this.#replay = new LogReplay(this.#replay.encoded?.maxBytes);
    this.folder.time = undefined;
    this.#incarnation?.close();
    this.#incarnation = undefined;
  }

  /** Stops the node after a fatal error. From then on it only reports the failure. */
  fail(error: Error): void {
    if (this.failure !== undefined) return;
    this.failure = error.message;
    this.runtime?.stop();
    this.stopServing();
    this.#options.onFailure(error);
  }

  /** Drains requests in flight, flushes the log and unlocks the data folder. */
  async close(): Promise<void> {
    this.isClosing = true;
    this.joiner.stop();
    this.#stopOwnerChecks();
    clearInterval(this.#checkTimer);
    this.watchers.close();
    // Pending requests still need the core, its peers and the log, so those stop afterward.
    await this.requestQueue.close(DRAIN_TIMEOUT_MS);
    this.#incarnation?.close();
    this.mesh.stop();
    await this.#groupCommit.close();
    this.folder.release();
  }

  #append(index: number, entry: LogEntry): void {
    this.#groupCommit.append(index, entry);
    const records = entry.kind === 'epoch' && entry.anew ? this.#replay.state.records.size : 0;
    if (records > 0) this.#options.log.warn({ records }, 'the node was removed, and discards its records');
    if (entry.kind === 'put' && isReserved(entry.record.key)) this.onCellStored(entry.record);
  }

  #createMesh(): Mesh {
    const { configuration, folder, address, log, tls, tracing, faultInjection } = this.#options;
    return new Mesh({
      self: { node: folder.nodeId, address },
      // `gatedNode` holds the core back until its node ID is granted, but can answer these before.
      incarnation: () => this.runtime?.gatedNode.incarnation ?? folder.incarnation,
      nonce: this.#processNonce,
      isKnownProcess: (nodeId, nonce) => this.runtime?.gatedNode.knowsProcess(nodeId, nonce) === true,
      cluster: configuration.cluster,
      tokens: this.#options.tokens,
      talkMethod: loadTalkMethod(),
      tls: () => tls?.current,
      route: (to) => faultInjection?.route(to) ?? to,
      addressBook: this.addressBook,
      // A node that has not entered a cluster cannot admit others, even if its replication factor is known.
      replicasIfAdmitting: () => (this.#servingRuntime === undefined ? undefined : folder.replicationFactor),
      standing: () => ({
        ...this.joiner.entry.standing,
        clockOffset: this.core?.timeToStore?.offset,
        hasCapacity: this.#options.configuration.capacity !== undefined,
      }),
      receive: (from, message) => this.runtime?.receive(from, message),
      onHello: (hello) => this.#claimBackoff.findRefusal(hello.self.node) ?? this.joiner.handleHello(hello),
      onRefused: (peerAddress, failure) => this.joiner.recordFailure(peerAddress, failure),
      onAccepted: (peerAddress) => this.joiner.lastFailureByAddress.delete(peerAddress),
      onAddressesChanged: () => {
        this.#saveAddresses();
        this.ringMembership.reportPredecessors();
      },
      log,
      tracing,
    });
  }

  #createGroupCommit(): GroupCommit {
    const { configuration, folder, recovery, faultInjection } = this.#options;
    return new GroupCommit(
      faultInjection?.wrapEngine(folder.engine) ?? folder.engine,
      configuration.data ?? 'memory',
      recovery.nextIndex,
      {
        onAppended: (index) => this.runtime?.onAppendDurable(index),
        onSnapshotted: (upTo) => this.runtime?.onSnapshotDurable(upTo),
        onWritesDelayed: (error) => this.diskDelays.onWritesDelayed(error),
        onSnapshotDelayed: (error) => this.diskDelays.onSnapshotDelayed(error),
        onFailure: (error) => this.fail(error),
      },
    );
  }

  /** Persists the address book. A failure is only logged, because addresses can be relearned. */
  #saveAddresses(): void {
    try {
      this.folder.updateIdentity({ peers: this.addressBook.all() });
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      this.#options.log.warn({ why: error.message }, 'cannot save the addresses of peers');
    }
  }

  /** Handles a note, a diagnostic event of the core. */
  #handleNote(note: Note): void {
    handleClaimNote(note, this, this.folder.incarnation);
    this.noteCounts[note.kind] = (this.noteCounts[note.kind] ?? 0) + 1;
    this.memberHealth.apply(note);
    this.ringMembership.onNote(note);
    if (note.kind === 'epoch-adopted' || note.kind === 'claim-granted')
      queueMicrotask(() => this.joiner.update());
    logNote(note, this.#options.log, this.id, this.mesh.duplicateAddress);
  }
}
