import type { Tick } from '../lib/numbers.ts';
import type { HostPlan, Scenario } from '../scenario/scenario.ts';
import type { Recorder } from '../trace/recorder.ts';
import { FaultInjector } from './fault-injector.ts';
import type { HostedNode } from './hosted-node.ts';
import type { Hosting } from './hosting.ts';
import { firstNodeId } from './identity.ts';
import { World } from './world.ts';

/**
 * One run of a scenario, tick by tick; its events go to the recorder.
 * Within a tick: deliveries and steps of nodes, in the order in which they were caused; then nodes that start;
 * then the acts of the scenario. Events that these make due at once are processed before the next tick.
 */
export class Simulation<Node extends HostedNode> {
  readonly world: World<Node>;
  readonly #scenario: Scenario;
  readonly #recorder: Recorder;
  readonly #faultInjector: FaultInjector<Node>;
  readonly #starts: readonly HostPlan[];
  #startedHosts = 0;
  #playedActs = 0;

  /** @param open creates the software that the hosts run; called before the first event */
  constructor(scenario: Scenario, recorder: Recorder, open: (world: World<Node>) => Hosting<Node>) {
    this.#scenario = scenario;
    this.#recorder = recorder;
    this.world = new World(scenario, recorder, open);
    this.#faultInjector = new FaultInjector(this.world, recorder);
    for (const { number } of scenario.hosts)
      recorder.rare({ kind: 'host-created', tick: 0 as Tick, node: firstNodeId(number) });
    this.#starts = [...scenario.hosts].sort((a, b) => a.startTick - b.startTick || a.number - b.number);
  }

  /** Whether all ticks were simulated. */
  get isOver(): boolean {
    return this.world.now >= this.#scenario.endTick;
  }

  /** Simulates the rest of the current tick, and moves to the next. */
  playTick(): void {
    const { world } = this;
    world.processDueEvents();
    this.#startHosts();
    this.#playActs();
    world.processDueEvents();
    world.advance();
  }

  #startHosts(): void {
    const { world } = this;
    let next = this.#starts[this.#startedHosts];
    while (next !== undefined && next.startTick === world.now) {
      world.start(world.host(next.number));
      this.#startedHosts += 1;
      next = this.#starts[this.#startedHosts];
    }
  }

  #playActs(): void {
    const { acts } = this.#scenario;
    let act = acts[this.#playedActs];
    while (act !== undefined && act.at === this.world.now) {
      this.#faultInjector.play(act);
      this.#playedActs += 1;
      act = acts[this.#playedActs];
    }
  }

  /** Simulates all remaining ticks. */
  run(): World<Node> {
    while (!this.isOver) this.playTick();
    return this.end();
  }

  /** Adds the final state of running nodes to the trace, if the scenario has expectations. */
  end(): World<Node> {
    if (this.#scenario.expectations.length > 0) this.#survey();
    return this.world;
  }

  /** Records the members and records of each running node, for the checkers. */
  #survey(): void {
    for (const { node, nodeId } of this.world.live()) {
      const view = node?.view?.();
      if (view === undefined || view.hasLeft === true) continue;
      const { members, records } = view;
      this.#recorder.rare({ kind: 'surveyed', tick: this.world.now, node: nodeId, members, records });
    }
  }
}
