import { must } from '../lib/assert.ts';
import type { RandomStream } from '../lib/random.ts';
import { draw, scale } from '../lib/random.ts';
import type { Act } from '../scenario/act.ts';
import { formatSelector } from '../scenario/faults/format-fault.ts';
import { getHostFault } from '../scenario/faults/host-faults.ts';
import type { HostSelector } from '../scenario/host-selector.ts';
import type { Recorder } from '../trace/recorder.ts';
import { Faults } from './faults.ts';
import type { Host } from './host.ts';
import type { HostedNode } from './hosted-node.ts';
import type { SelectedHosts } from './select-hosts.ts';
import { selectHosts } from './select-hosts.ts';
import type { World } from './world.ts';

type HostAct = Extract<Act, { readonly hosts: HostSelector }>;

/**
 * Executes the acts of a scenario: faults, requests and changes of the ring. Its random choices depend only on the seed
 * and the number of the act.
 */
export class FaultInjector<Node extends HostedNode> {
  readonly #world: World<Node>;
  readonly #faults: Faults<Node>;
  readonly #recorder: Recorder;
  readonly #random: RandomStream;
  /** The hosts that each act chose, by its number, since a later act may refer to them. */
  readonly #selectedHosts = new Map<number, readonly Host<Node>[]>();
  #hasPausedRingChange = false;

  constructor(world: World<Node>, recorder: Recorder) {
    this.#world = world;
    this.#faults = new Faults(world, recorder);
    this.#recorder = recorder;
    this.#random = world.random.openStream('scenario/acts');
  }

  play(act: Act): void {
    const world = this.#world;
    switch (act.kind) {
      case 'set-loss':
        world.network.setLoss(act.loss);
        return this.#recorder.rare({ kind: 'loss-changed', tick: world.now, loss: act.loss });
      case 'install-fault':
        return this.#faults.installFault(act.fault, act.linkFault);
      case 'remove-fault':
        return this.#faults.removeFault(act.fault);
      case 'heal':
        this.#faults.heal();
        return this.#resumeRingChange(act.number);
      case 'request':
        return this.#request(act);
      case 'call':
        return world.hosting.requests.call?.(act, world.host(act.by));
      case 'steer':
        return this.#controlRingChange(act.how, act.number);
      default:
        return this.#playOnHosts(act);
    }
  }

  #request(act: Extract<Act, { kind: 'request' }>): void {
    const coordinator = act.by === undefined ? this.#drawLiveHost(act.number) : this.#world.host(act.by);
    if (coordinator === undefined) return this.#skip(act.operation.kind, 'no live node is left to ask');
    this.#world.hosting.requests.play(act, coordinator);
  }

  #playOnHosts(act: HostAct): void {
    const fault = act.kind === 'isolate' ? undefined : getHostFault(act);
    const chosen = this.#select(act.hosts, fault?.affectsDownHosts === true, act.number);
    if ('skipReason' in chosen) return this.#skip(formatAct(act.kind, act.hosts), chosen.skipReason);
    this.#selectedHosts.set(act.number, chosen.hosts);
    if (act.kind === 'isolate') return this.#isolate(act, chosen.hosts);
    for (const host of chosen.hosts) getHostFault(act).apply(this.#faults, host, act);
  }

  #controlRingChange(how: Extract<Act, { kind: 'steer' }>['how'], number: number): void {
    const host = this.#drawLiveHost(number);
    const isPending = host !== undefined && this.#world.hosting.controlRingChange?.(host, how) === true;
    if (!isPending) return this.#skip(`${how} a change`, 'none is pending');
    if (how === 'halt') this.#hasPausedRingChange = true;
  }

  /**
   * When all faults have ended, a live node is asked to resume a paused ring change: the node that was asked before
   * may have crashed before it told others.
   */
  #resumeRingChange(number: number): void {
    const host = this.#hasPausedRingChange ? this.#drawLiveHost(number) : undefined;
    if (host !== undefined) this.#world.hosting.controlRingChange?.(host, 'go-on');
  }

  /** One-way partition: packets from the hosts are lost, but those to them arrive. */
  #isolate(act: Extract<Act, { kind: 'isolate' }>, hosts: readonly Host<Node>[]): void {
    const others = this.#world.hosts.filter((host) => !hosts.includes(host));
    const groups = [hosts, others].map((group) => group.map(({ number }) => number));
    this.#faults.installFault(act.fault, { kind: 'partition', groups, oneWay: act.oneWay });
  }

  #skip(act: string, reason: string): void {
    this.#recorder.rare({ kind: 'act-skipped', tick: this.#world.now, act, reason });
  }

  #select(selector: HostSelector, includesCrashed: boolean, number: number): SelectedHosts<Host<Node>> {
    return selectHosts(selector, {
      host: (n) => this.#world.host(n),
      idle: selector.kind === 'bystander' ? this.#world.live().filter((host) => host.openRequests === 0) : [],
      replicas: 'key' in selector ? this.#findReplicas(selector.key, number) : [],
      selected: this.#selectedHosts,
      includesCrashed,
    });
  }

  /** The replicas of a key, as a random running node sees them. */
  #findReplicas(key: string, number: number): readonly Host<Node>[] {
    const { hosting } = this.#world;
    const observer = this.#drawLiveHost(number)?.node;
    const replicas = observer === undefined ? undefined : hosting.getReplicas?.(key, observer);
    return (replicas ?? []).map((id) => this.#world.getHostOfNode(id));
  }

  #drawLiveHost(number: number): Host<Node> | undefined {
    const live = this.#world.live();
    if (live.length === 0) return undefined;
    return must(live[scale(draw(this.#random, number, 0, 0, 0), live.length)], 'a live host');
  }
}

function formatAct(kind: string, hosts: HostSelector): string {
  return `${kind === 'crash' ? 'fail' : kind} ${hosts.kind === 'numbers' ? 'nodes' : formatSelector(hosts)}`;
}
