import type { NodeId, Tick } from '../../base/lib/numbers.ts';
import { draw } from '../../base/lib/random.ts';
import type { ClientInput } from '../../base/model/client-input.ts';
import { ticks } from '../../base/model/time.ts';
import type { AnyMessage } from '../../sim/trace/kinds.ts';
import type { Host } from '../../sim/world/host.ts';
import type { HostInput } from '../../sim/world/hosted-node.ts';
import type { World } from '../../sim/world/world.ts';
import type { StoredTime } from '../node/clock/cluster-time.ts';
import { type BootPlan, ClusterEntry } from '../node/cluster/cluster-entry.ts';
import { type ClusterFacts, withoutAbandonedCluster } from '../node/cluster/cluster-facts.ts';
import { type Handshake, NOT_ADMITTING } from '../node/cluster/handshake.ts';
import { DEFAULT_SEAT } from '../node/core/membership/seat.ts';
import { createTimerId } from '../node/core/timer.ts';
import { IndexedState } from '../node/durability/indexed-state.ts';
import { GatedNode } from '../node/identity/gated-node.ts';
import type { NodeOptions, OptionsWithEntries } from '../node/node-options.ts';
import type { StoreEffects } from './store-effects.ts';
import { StoreNode } from './store-node.ts';

const HANDSHAKE_TIMER = createTimerId('join', 1);
const HANDSHAKE_TICKS = ticks(100);
/** A connection has failed after this long without a handshake. */
const SILENCE_TICKS = 500;
/** What a right system clock shows at tick 0, so that one that is a day behind still shows a positive date. */
const FIRST_DATE = 100_000_000;

/** What outlasts the processes of a host. */
export interface Machine {
  /** By how much the system clock is ahead. */
  clockError: number;
  /** The files beside the log of each node that has run here. They are durable at once. */
  readonly folders: Map<NodeId, Folder>;
}

interface Folder {
  facts: ClusterFacts;
  time?: StoredTime | undefined;
}

type DatedHandshake = Handshake & { readonly sentAt: number };

/** A process of `serve` on a simulated host, for `runLikeServer`. Periodic handshakes stand for its connections. */
export class ServerProcess extends StoreNode {
  readonly #host: Host;
  readonly #world: World<StoreNode>;
  readonly #effects: StoreEffects;
  readonly #machine: Machine;
  readonly #folder: Folder;
  readonly #entry: ClusterEntry;
  readonly #seeds: readonly string[];
  readonly #startedAt: number;
  readonly #peers = new Map<NodeId, DatedHandshake>();
  #options: OptionsWithEntries;
  #state: IndexedState;
  #hasConflict = false;
  #reportedOffset = 0;

  constructor(
    options: OptionsWithEntries,
    effects: StoreEffects,
    host: Host,
    world: World<StoreNode>,
    machine: Machine,
  ) {
    super(undefined, effects);
    const { id, settings, recovered } = options;
    const { replicas, expectedOwners: expectNodes } = settings;
    this.#options = options;
    this.#effects = effects;
    this.#host = host;
    this.#world = world;
    this.#machine = machine;
    this.#startedAt = world.now;
    this.#folder = machine.folders.get(id) ?? { facts: { isFounder: false, replicas } };
    machine.folders.set(id, this.#folder);
    this.#state = new IndexedState(settings.cellPrefix);
    for (const entry of withoutAbandonedCluster(recovered.entries, this.#folder.facts))
      this.#state.apply(entry);
    this.#seeds = world.hosts
      .filter((other) => other.cluster === host.cluster)
      .map(({ number }) => `n${number}`);
    const start = { id, address: `n${host.number}`, cluster: '', replicas, expectNodes, joinOnly: false };
    this.#entry = new ClusterEntry({ ...start, join: this.#seeds, scan: [] }, this.#folder.facts, {
      getProcess: () => this.gatedNode,
      getState: () => this.#state,
      listPeers: () => [...this.#peers.values()],
      drawId: () => `${draw(options.openStream('cluster'), 0, 0, 0, 0)}`,
      save: (facts) => {
        this.#folder.facts = facts;
        return true;
      },
      boot: (plan) => this.#boot(plan),
      reset: () => this.#reset(),
      report: (event) => {
        if (event !== 'conflict') return;
        this.#hasConflict = true;
        this.gatedNode = undefined;
      },
    });
  }

  override step(input: HostInput): void {
    if (this.#hasConflict) return;
    this.#checkSystemClock(input.now);
    if (input.kind === 'started' || (input.kind === 'elapsed' && input.timer === HANDSHAKE_TIMER))
      this.#onTimer(input.now);
    else super.step(input);
  }

  override receive(from: NodeId, message: AnyMessage, now: Tick): void {
    this.#checkSystemClock(now);
    if (message.kind !== 'guest')
      return this.#peers.has(from) ? super.receive(from, message, now) : undefined;
    const peer = JSON.parse(message.text) as DatedHandshake;
    // A new node would rightly join whichever cluster calls first, so only established ones meet strangers.
    if (!this.#seeds.includes(peer.self.address) && (this.store?.epoch?.number ?? 1) === 1) return;
    if (peer.sentAt > (this.#peers.get(from)?.sentAt ?? -1)) this.#judge(peer);
  }

  override request(request: ClientInput, now: Tick): void {
    this.#checkSystemClock(now);
    super.request(request, now);
  }

  /** The system clock runs on while the monotonic one is frozen or drifts, so a pause with a freeze is a suspension. */
  #checkSystemClock(now: Tick): void {
    const offset = FIRST_DATE + this.#machine.clockError + this.#world.now - now;
    if (offset === this.#reportedOffset) return;
    this.#reportedOffset = offset;
    this.gatedNode?.step({ kind: 'clock-set', now, offset }, this.#effects);
  }

  #judge(peer: DatedHandshake): void {
    const isOpen = this.#world.now - peer.sentAt < SILENCE_TICKS;
    if (isOpen && this.#entry.judge(peer) === undefined) this.#peers.set(peer.self.node, peer);
    else this.#peers.delete(peer.self.node);
  }

  #onTimer(now: Tick): void {
    const entry = this.#entry;
    const age = this.#world.now - this.#startedAt;
    if (age >= SILENCE_TICKS) for (const seed of this.#seeds) entry.founding.failedAddresses.add(seed);
    entry.update(age);
    for (const peer of [...this.#peers.values()]) this.#judge(peer);
    for (const { self, epoch: number = 0 } of entry.listPeersAhead())
      super.receive(self.node, { kind: 'epoch', number }, now);
    this.#folder.time = this.store?.timeToStore ?? this.#folder.time;
    this.#sendHandshake();
    this.#effects.setTimer(HANDSHAKE_TIMER, HANDSHAKE_TICKS);
  }

  #sendHandshake(): void {
    const { id, settings } = this.#options;
    const { hosts, effects, now: sentAt } = this.#world;
    const replicas = this.gatedNode === undefined ? NOT_ADMITTING : settings.replicas;
    const self = { node: id, address: `n${this.#host.number}` };
    const own: DatedHandshake = { ...this.#entry.standing, cluster: '', self, replicas, sentAt };
    const text = JSON.stringify(own);
    for (const { nodeId } of hosts) if (nodeId !== id) effects.send(nodeId, { kind: 'guest', text });
  }

  #boot({ expectedOwners, ...plan }: BootPlan): void {
    const { id, seat = DEFAULT_SEAT, settings, recovered } = this.#options;
    const now = this.#host.clock.read(this.#world.now);
    const options: NodeOptions = {
      ...this.#options,
      ...plan,
      founders: this.#folder.facts.isFounder ? [{ id, seat }] : [],
      settings: { ...settings, cluster: '', expectedOwners },
      recovered: { state: this.#state, entryCount: recovered.entries.length, nextIndex: recovered.nextIndex },
      time: { systemOffset: this.#reportedOffset, stored: this.#folder.time },
    };
    this.gatedNode = new GatedNode(options, now);
    super.step({ kind: 'started', now });
  }

  #reset(): void {
    const { recovered, settings } = this.#options;
    const nextIndex = this.#effects.nextIndex ?? recovered.nextIndex;
    for (const [timer] of this.#host.timers.inOrder())
      if (timer !== HANDSHAKE_TIMER) this.#effects.cancelTimer(timer);
    const incarnation = this.gatedNode?.incarnation ?? 1;
    this.#options = { ...this.#options, incarnation, recovered: { entries: [], nextIndex } };
    this.#state = new IndexedState(settings.cellPrefix);
    this.#folder.time = undefined;
    this.gatedNode = undefined;
  }
}
