import { must } from '../../base/lib/assert.ts';
import { draw, type RandomStream, scale } from '../../base/lib/random.ts';
import type { Act, CrashAtAct, RingChangeCommand } from '../acts/act.ts';
import { isFaultEnding } from '../acts/end-acts.ts';
import { ACTIONS_ON_DOWN_HOSTS, applyHostAction, END_ACTIONS } from '../acts/host-action.ts';
import { formatSelector, type HostSelector } from '../acts/host-selector.ts';
import type { Recorder } from '../trace/recorder.ts';
import type { Host } from './host.ts';
import { SimulatedHostControls } from './host-controls.ts';
import type { HostedNode } from './hosted-node.ts';
import { type SelectedHosts, selectHosts } from './select-hosts.ts';
import type { World } from './world.ts';

type HostAct = Exclude<Extract<Act, { readonly hosts: HostSelector }>, CrashAtAct>;

/**
 * Executes a scenario's acts (its scheduled steps: faults, client requests and operator commands) on the
 * simulated world. Called by `Simulation`. Random choices depend only on the seed and the act's number, so
 * removing one act does not change the draws of the others.
 */
export class ActRunner<Node extends HostedNode> {
  readonly #world: World<Node>;
  readonly #controls: SimulatedHostControls<Node>;
  readonly #recorder: Recorder;
  readonly #random: RandomStream;
  /** The hosts selected by each act, by act number. A later act can refer to them with a `chosen-by` selector. */
  readonly #selectedHosts = new Map<number, readonly Host<Node>[]>();
  #wasRingChangeEverPaused = false;

  constructor(world: World<Node>, recorder: Recorder) {
    this.#world = world;
    this.#controls = new SimulatedHostControls(world, recorder);
    this.#recorder = recorder;
    this.#random = world.random.openStream('scenario/acts');
  }

  /** Runs the acts of one tick. A process begins its recovery within `restart`, so crash points are armed before that. */
  runAll(acts: readonly Act[]): void {
    const index = acts.findIndex(({ kind }) => kind === 'restart');
    const isEarly = ({ kind }: Act, position: number): boolean =>
      index < 0 || position < index || kind === 'crash-at';
    for (const act of acts.filter(isEarly)) this.run(act);
    for (const [position, act] of acts.entries()) if (!isEarly(act, position)) this.run(act);
  }

  run(act: Act): void {
    const world = this.#world;
    switch (act.kind) {
      case 'set-loss':
        world.network.setLoss(act.loss);
        return this.#recorder.recordRare({ kind: 'loss-changed', tick: world.now, loss: act.loss });
      case 'install-fault':
        return this.#controls.installFault(act.fault, act.linkFault);
      case 'remove-fault':
        return this.#controls.removeFault(act.fault);
      case 'aim':
        // The supervisor has been waiting for this tick.
        return;
      case 'crash-at':
        return this.#armCrash(act);
      case 'heal':
        world.hosting.supervisor?.heal();
        this.#controls.heal();
        return this.#resumeRingChange(act.number);
      case 'request':
        return this.#request(act);
      case 'burst':
        return world.hosting.busy?.startBurst(act);
      case 'call':
        return world.hosting.requests.call?.(act, world.host(act.by));
      case 'steer':
        return this.#controlRingChange(act.command, act.number);
      default:
        return this.#runOnHosts(act);
    }
  }

  #armCrash(act: CrashAtAct): void {
    const selection = this.#selectHosts(act.hosts, true, act.number);
    if ('skipReason' in selection) return;
    this.#selectedHosts.set(act.number, selection.hosts);
    const numbers = selection.hosts.flatMap((host) => (host.runsWorkload || host.isDead ? [] : host.number));
    this.#world.hosting.supervisor?.crashPoints.arm(act, numbers);
  }

  #request(act: Extract<Act, { kind: 'request' }>): void {
    const coordinator = act.by === undefined ? this.#drawLiveHost(act.number) : this.#world.host(act.by);
    if (coordinator === undefined) return this.#skip(act.operation.kind, 'no live node is left to ask');
    this.#world.hosting.requests.sendScripted(act, coordinator);
  }

  #runOnHosts(act: HostAct): void {
    // `isolate` selects hosts like a host fault, but acts on their links.
    const selection = this.#selectHosts(
      act.hosts,
      act.kind !== 'isolate' && reachesDownHosts(act),
      act.number,
    );
    if ('skipReason' in selection) return this.#skip(describeAct(act.kind, act.hosts), selection.skipReason);
    this.#selectedHosts.set(act.number, selection.hosts);
    if (act.kind === 'isolate') return this.#isolate(act, selection.hosts);
    for (const host of selection.hosts) applyHostAction(this.#controls, host, act);
  }

  #controlRingChange(command: RingChangeCommand, actNumber: number): void {
    const host = this.#drawLiveHost(actNumber);
    const isPending = host !== undefined && this.#world.hosting.controlRingChange?.(host, command) === true;
    if (!isPending) return this.#skip(`${command} a change`, 'none is pending');
    if (command === 'halt') this.#wasRingChangeEverPaused = true;
  }

  /**
   * Called on `heal`. If a ring change was ever paused, asks a live node to resume it. An earlier resume may
   * have been lost, because the node that received it can crash before telling the others.
   */
  #resumeRingChange(actNumber: number): void {
    const host = this.#wasRingChangeEverPaused ? this.#drawLiveHost(actNumber) : undefined;
    if (host !== undefined) this.#world.hosting.controlRingChange?.(host, 'go-on');
  }

  /** Partitions `hosts` from all other hosts. With `oneWay`, only their outgoing packets are dropped. */
  #isolate(act: Extract<Act, { kind: 'isolate' }>, hosts: readonly Host<Node>[]): void {
    const otherHosts = this.#world.hosts.filter(
      (host) => !hosts.includes(host) && !(act.peersOnly && host.runsWorkload),
    );
    const groups = [hosts, otherHosts].map((group) => group.map(({ number }) => number));
    this.#controls.installFault(act.fault, { kind: 'partition', groups, oneWay: act.oneWay });
  }

  #skip(act: string, reason: string): void {
    this.#recorder.recordRare({ kind: 'act-skipped', tick: this.#world.now, act, reason });
  }

  #selectHosts(
    selector: HostSelector,
    affectsDownHosts: boolean,
    actNumber: number,
  ): SelectedHosts<Host<Node>> {
    return selectHosts(selector, {
      getHost: (hostNumber) => this.#world.host(hostNumber),
      // Only a `bystander` selector needs this list, which takes a pass over all hosts.
      idleHosts:
        selector.kind === 'bystander'
          ? this.#world.liveHosts().filter((host) => host.openRequestCount === 0)
          : [],
      replicas: 'key' in selector ? this.#findReplicas(selector.key, actNumber) : [],
      leader: selector.kind === 'leader' ? this.#findLeader() : undefined,
      hostsByAct: this.#selectedHosts,
      includesCrashed: affectsDownHosts,
    });
  }

  #findLeader(): Host<Node> | undefined {
    const number = this.#world.hosting.requests.leaderWatch?.findLeader();
    return number === undefined ? undefined : this.#world.host(number);
  }

  /** Returns the hosts of a key's replicas, according to a randomly chosen live node. */
  #findReplicas(key: string, actNumber: number): readonly Host<Node>[] {
    const { hosting } = this.#world;
    const observer = this.#drawLiveHost(actNumber)?.node;
    const replicas = observer === undefined ? undefined : hosting.getReplicas?.(key, observer);
    return (replicas ?? []).map((id) => this.#world.getHostOfNode(id));
  }

  #drawLiveHost(actNumber: number): Host<Node> | undefined {
    const liveHosts = this.#world.liveHosts().filter(({ runsWorkload }) => !runsWorkload);
    if (liveHosts.length === 0) return undefined;
    // The act's number is the only coordinate of the draw; the other three are unused.
    const randomValue = draw(this.#random, actNumber, 0, 0, 0);
    return must(liveHosts[scale(randomValue, liveHosts.length)], 'a live host');
  }
}

function reachesDownHosts(act: Exclude<HostAct, { kind: 'isolate' }>): boolean {
  // A faulty disk or clock and a slow host outlast a restart, so their ends must reach a host that is down.
  const isReset = END_ACTIONS[act.kind] !== undefined && isFaultEnding(act);
  return isReset || ACTIONS_ON_DOWN_HOSTS.includes(act.kind);
}

/** Describes an act for the `act-skipped` trace event. The wording enters digests, so a crash stays `fail`. */
function describeAct(kind: string, hosts: HostSelector): string {
  const verb = kind === 'crash' ? 'fail' : kind;
  return `${verb} ${hosts.kind === 'numbers' ? 'nodes' : formatSelector(hosts)}`;
}
