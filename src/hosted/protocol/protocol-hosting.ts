import type { Tick } from '../../lib/numbers.ts';
import { Dice } from '../../lib/random.ts';
import type { SignalName } from '../../scenario/faults/hosts/host-controls.ts';
import type { CustomProtocol, ProtocolProgram } from '../../scenario/protocol-program.ts';
import type { ServiceHost } from '../../scenario/services.ts';
import type { Recovery } from '../../sim/disk/disk-content.ts';
import type { Host } from '../../sim/host.ts';
import type { Hosting } from '../../sim/hosting.ts';
import { hostNumber } from '../../sim/node-ids.ts';
import type { World } from '../../sim/world.ts';
import type { RequestQueue } from '../clients/request-queue.ts';
import { CustomProtocolError } from './custom-protocol-error.ts';
import { ProtocolNode } from './protocol-node.ts';
import type { Progress } from './protocol-runtime.ts';

/**
 * Runs a custom protocol (the user's own code in place of the store) on simulated hosts. The simulator calls
 * `boot` each time a host starts.
 */
export class ProtocolHosting implements Hosting<ProtocolNode> {
  readonly requests: RequestQueue;
  readonly progress: Progress = { steps: 0, host: 0, now: 0 };
  readonly #program: ProtocolProgram;
  readonly #hostPlans: readonly ServiceHost[];
  readonly #onError: CustomProtocol['onError'];
  readonly #world: World<ProtocolNode>;

  constructor(
    { file, program, onError }: CustomProtocol,
    hostPlans: readonly ServiceHost[],
    world: World<ProtocolNode>,
    requests: RequestQueue,
  ) {
    if (program === undefined)
      throw new CustomProtocolError(
        `${file} is not here: run the testcase on the command line, where its protocol is read, or watch it with play`,
      );
    this.#program = program;
    this.#hostPlans = hostPlans;
    this.#onError = onError;
    this.#world = world;
    this.requests = requests;
  }

  /** Returns the name of a host for error messages. */
  getHostName(host: number): string {
    return this.#program.getHostName?.(host, this.#hostPlans) ?? `node ${host}`;
  }

  signal(host: Host<ProtocolNode>, name: SignalName): void {
    this.#world.request(host, (node, now) => node.signal(name, now));
  }

  /**
   * Crashes a host whose protocol threw, and schedules a restart if the scenario's `onError` asks for one.
   */
  #crash({ number }: Host): void {
    const host = this.#world.host(number);
    this.#world.crash(host);
    if (typeof this.#onError === 'object') this.#world.startLater(host, this.#onError.restart);
  }

  boot(host: Host<ProtocolNode>, recovered: Recovery, now: Tick): ProtocolNode {
    // The node from the host's previous boot, if any.
    host.node?.discard({ isRunOver: false });
    const { hosts, random } = this.#world;
    const options = {
      host,
      recovered,
      nodes: hosts.map((plan) => plan.number),
      hostPlans: this.#hostPlans,
      getIdentity: (otherHost: number) => this.#world.host(otherHost).nodeId,
      getHostNumber: (identity: number) => hostNumber(identity, hosts.length),
      // `guest` is the trace's word for a custom protocol. Renaming the stream would change the runs of all
      // seeds.
      dice: new Dice(random.openStream(`guest/n${host.number}/${host.bootCount}`)),
      effects: this.#world.effects,
      requests: this.requests,
      progress: this.progress,
      crash: this.#onError === undefined ? undefined : () => this.#crash(host),
      parseJson: this.#program.parseJson ?? JSON.parse,
    };
    return new ProtocolNode(this.#program, options, now);
  }
}
