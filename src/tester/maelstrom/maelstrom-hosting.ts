import { must } from '../../base/lib/assert.ts';
import { findBothCauses } from '../../base/lib/error-cause.ts';
import type { Tick } from '../../base/lib/numbers.ts';
import { Dice } from '../../base/lib/random.ts';
import { connectClients } from '../../runner/run/connect-clients.ts';
import type { NewRun } from '../../runner/run/system.ts';
import type { ServiceName } from '../../scenario/maelstrom/services.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RequestQueue } from '../../sim/clients/request-queue.ts';
import type { Host } from '../../sim/world/host.ts';
import type { ExternalRequests, Hosting } from '../../sim/world/hosting.ts';
import type { World } from '../../sim/world/world.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import { CALL_TIMEOUT_EVENT, Callers } from './callers.ts';
import { HostNames } from './host-names.ts';
import type { MaelstromNode } from './maelstrom-protocol.ts';
import { ProgramNode } from './program-node.ts';
import { ServiceNode } from './service-node.ts';
import { LastWriteWinsStore } from './services/last-write-wins-store.ts';
import { LinearizableStore, TimestampOracle } from './services/linearizable-services.ts';
import { SequentialStore } from './services/sequential-store.ts';
import type { Service } from './services/service.ts';
import type { ProgramRunner, SteppedProgram } from './stepped-program.ts';

const SERVICES: Readonly<Record<ServiceName, new (dice: Dice) => Service>> = {
  'lin-kv': LinearizableStore,
  'seq-kv': SequentialStore,
  'lww-kv': LastWriteWinsStore,
  'lin-tso': TimestampOracle,
};

/** Lets `runner` start the program `file` on the hosts of a scenario. */
export function withRunner(scenario: Scenario, file: string, runner: ProgramRunner): Scenario {
  const system = {
    createHosting: (run: NewRun<MaelstromNode>) => new MaelstromHosting(run, runner, connectClients(run)),
    saveLogs: (folder: string) => runner.saveLogs(folder),
  };
  return { ...scenario, protocol: { file, speaks: 'maelstrom', ...scenario.protocol, runner: system } };
}

/**
 * Runs Maelstrom programs (external processes that exchange JSON messages over stdin and stdout) and
 * Maelstrom's built-in services on simulated hosts.
 */
class MaelstromHosting implements Hosting<MaelstromNode> {
  /** The simulator's entry for scripted requests and calls, and for the timers of clients. */
  readonly requests: ExternalRequests<MaelstromNode>;
  readonly #requestQueue: RequestQueue;
  readonly #callers: Callers;
  readonly #runner: ProgramRunner;
  readonly #env: Readonly<Record<string, string>>;
  /** Programs by host, spawned ahead of the first boot so that they all load in parallel. */
  readonly #preparedPrograms = new Map<number, SteppedProgram>();
  readonly #onError: Scenario['onError'];
  readonly #date: Scenario['date'];
  readonly #hosts: Scenario['hosts'];
  readonly #names: HostNames;
  readonly #world: World<MaelstromNode>;
  /** Nodes that received messages in this tick and have not run yet. */
  readonly #dueNodes: ProgramNode[] = [];
  /** The most recent node on each host. */
  readonly #nodes = new Map<number, ProgramNode>();

  constructor(
    { scenario, world, recorder }: NewRun<MaelstromNode>,
    runner: ProgramRunner,
    queue: RequestQueue,
  ) {
    const { hosts, date, onError, protocol } = scenario;
    const { env = {}, firstNode } = must(protocol, 'a protocol');
    this.#runner = runner;
    this.#env = env;
    this.#date = date;
    this.#onError = onError;
    this.#hosts = hosts;
    this.#world = world;
    this.#names = new HostNames(hosts, world, firstNode);
    this.#requestQueue = queue;
    this.#callers = new Callers(world, recorder);
    this.#preparePrograms();
    this.requests = {
      sendScripted: (act, host) => queue.sendScripted(act, host),
      call: (call, host) => this.#callers.startCall(call, host),
      onClientTimer: (eventKind, client, request) => {
        if (eventKind === CALL_TIMEOUT_EVENT) this.#callers.handleTimeout(client, request);
        else queue.onClientTimer(eventKind, client, request);
      },
    };
  }

  #preparePrograms(): void {
    for (const { number, service } of this.#hosts) {
      if (service !== undefined) continue;
      const program = this.#spawnProgram(this.#names.getName(number), { bootCount: 1, keepsFolder: false });
      this.#preparedPrograms.set(number, program);
    }
    // Programs that start at tick 0 can already run, at virtual time 0.
    for (const { number, startTick } of this.#hosts)
      if (startTick === 0) this.#preparedPrograms.get(number)?.startStep?.(0);
  }

  /** Creates the node of a starting host: a built-in service, or a freshly spawned program. */
  boot(host: Host<MaelstromNode>): MaelstromNode {
    const { number } = host;
    const name = this.#names.getName(number);
    const service = this.#hosts[number - 1]?.service;
    if (service !== undefined) {
      const dice = new Dice(this.#world.random.openStream(`service/${name}`));
      return new ServiceNode(name, new SERVICES[service](dice), this.#world.effects);
    }
    // Stop the program from the host's previous boot.
    this.#nodes.get(number)?.end();
    const program =
      this.#preparedPrograms.get(number) ??
      // A restarted node finds its files again. A host that lost its disk starts over at incarnation 1.
      this.#spawnProgram(name, { bootCount: host.bootCount, keepsFolder: host.incarnation > 1 });
    this.#preparedPrograms.delete(number);
    const node: ProgramNode = new ProgramNode(program, {
      name,
      host,
      names: this.#names,
      callers: this.#callers,
      requestQueue: this.#requestQueue,
      effects: this.#world.effects,
      scheduleRun: () => this.#scheduleRun(node, host),
      onFailure: (problem, now, advice) => this.#handleFailure(host, problem, now, advice),
    });
    this.#nodes.set(number, node);
    return node;
  }

  /** Runs a node later in this tick, when all of its messages have arrived. */
  #scheduleRun(node: ProgramNode, host: Host<MaelstromNode>): void {
    this.#dueNodes.push(node);
    this.#world.queueRequest(host, (_, now) => {
      // Start all due programs before waiting for this one, so that they run in parallel.
      for (const dueNode of this.#dueNodes.splice(0)) dueNode.startInBackground(this.#world.now);
      node.runScheduled(now);
    });
  }

  /** Spawns a node's program, with a 32-bit seed derived from its name and its host's boot count. */
  #spawnProgram(
    name: string,
    { bootCount, keepsFolder }: { bootCount: number; keepsFolder: boolean },
  ): SteppedProgram {
    const dice = new Dice(this.#world.random.openStream(`program/${name}/${bootCount}`));
    // `Dice` cannot draw 32 bits at once, so combine two 16-bit halves.
    const seed = dice.below(0x1_0000) * 0x1_0000 + dice.below(0x1_0000);
    return this.#runner.start({ node: name, keepsFolder, seed, date: this.#date, env: this.#env });
  }

  /** Stops all programs. Called when the run is over, even after an error. */
  close(): void {
    this.#runner.end();
  }

  /** Aborts the run, unless the scenario's `onError` is `crash` or `{ restart: ticks }`. */
  #handleFailure(host: Host<MaelstromNode>, problem: string, now: Tick, advice?: string): void {
    const name = this.#names.getName(host.number);
    if (this.#onError === undefined) {
      const errorOutput = this.#runner.lastErrorOutput(name);
      const hint = errorOutput === '' ? '' : `\nIt wrote last to its standard error:\n${errorOutput}`;
      const causes = findBothCauses((find) => [
        problem,
        ...find([{ text: errorOutput, tick: now, isRoutine: true }]),
      ]);
      throw new CustomProtocolError(
        `${name}, tick ${now}: ${problem}${advice ? `\n${advice}` : ''}${hint}`,
        causes,
      );
    }
    this.#world.effects.note({ kind: 'process-remark', text: `fails: ${problem}` });
    this.#world.crash(host);
    if (typeof this.#onError === 'object') this.#world.startLater(host, this.#onError.restart);
  }
}
