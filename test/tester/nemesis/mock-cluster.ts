/** A cluster that only makes the events which scripts react to, so that a whole run takes milliseconds. */

import { listSituations, planRun } from '../../../src/tester/grade/search/situations.ts';
import { Interpreter } from '../../../src/tester/nemesis/interpreter.ts';
import { findScripts } from '../../../src/tester/plan/scenario.ts';
import { readScenarioFile } from '../../../src/tester/scenario/read.ts';

export const FAILOVER = 200;
export const [APPEND, COMPACTION, START, CATCH_UP] = [
  'write log',
  'rename snapshot',
  'truncate log',
  'rename copy',
];

/** Returns the call that a plain name stands for, such as `write end of log after start`. */
export function toCall(name) {
  const words = name.split(' after ')[0].split(' ');
  return { name, call: words[0], file: words.at(-1), ...(words[2] === 'of' && { part: words[1] }) };
}

export const TACTICS = {
  aims: [],
  effects: ['crash', 'kill', 'pause', 'isolate', 'cut', 'hold-out', 'hold-in'],
  sideEffect: 'kill',
  ...{ answerPercent: 50, endPercent: 50, sidePercent: 20, waitPercent: 70, reads: 30, writes: 30 },
};

export function readCluster({
  db = 'hosts: 3',
  others = '',
  load = '',
  swarm = '',
  rounds = 6,
  failover = FAILOVER,
  rest = '',
  baseline = {},
} = {}) {
  const text = `services: { db: { command: db, port: 80, ${db} }, ${others} }
workload: { target: db, ${load} }
swarm: { rounds: ${rounds}, failover: ${failover}, ${swarm} }
${rest}`;
  const { build } = readScenarioFile(text, 'x.yaml');
  const rows = listSituations(build(1, baseline)).filter(({ plan, obstacle }) => plan && !obstacle);
  return {
    rows,
    build: (seed, choice) => build(seed, baseline, choice),
    buildRow: (name, attempt = 0, points = undefined) =>
      build(
        attempt + 1,
        baseline,
        planRun(
          rows.find((row) => row.name === name),
          attempt,
          points,
        ),
      ),
  };
}

/**
 * Returns what was played, and the acknowledgements. Only the faults of scripts take effect. `disk` can have the `loss` that
 * a power failure reports, `startPoints`, `compactionWrites`, `sharesBlocks` if all writes go to one block, and `operate` for an action.
 */
export function playMock(scenario, disk = {}) {
  return findScripts(scenario)
    ? Object.assign(new MockCluster(scenario), disk).play()
    : { scenario, outages: [], acknowledged: [] };
}

/** The first host leads until it is away. It serves for the others too, unless the baseline has several writers. */
class MockCluster {
  tick = 0;
  leader = 1;
  leaderTick = 0;
  writeCount = 0;
  compactionWrites = 30;
  acknowledged = [];
  timers = new Map();
  /** The `crash-at` that waits, and the hosts that have stopped for it. */
  trap;
  stopped = new Set();

  constructor(scenario) {
    this.scenario = scenario;
    this.hosts = scenario.roundLimits.targets.map((node) => ({ node, isUp: true, count: 0 }));
    this.interpreter = new Interpreter(scenario);
    this.interpreter.observe({
      listen: (emit) => Object.assign(this, { emit }),
      observe: (observer) => Object.assign(this, { observer }),
    });
  }

  play() {
    const { heal, workload } = this.scenario;
    for (let request = 0; this.tick < heal.at; this.tick += 1) {
      for (const act of this.interpreter.improvise(this.tick, { findLeader: () => this.leader }))
        this.apply(act);
      for (const call of this.timers.get(this.tick) ?? []) call();
      if (this.tick % 5 === 0) this.elect();
      if (this.tick >= workload.startTick && this.tick % workload.loop.everyTicks === 0)
        this.request({
          request,
          by: 1 + (request % this.hosts.length),
          operation: { kind: 'put', key: `k${request++ % 5}` },
        });
    }
    return { ...this.interpreter.played, acknowledged: this.acknowledged };
  }

  after(ticks, call) {
    this.timers.set(this.tick + ticks, [...(this.timers.get(this.tick + ticks) ?? []), call]);
  }

  apply(act) {
    if (act.kind === 'request') this.request(act);
    if (act.kind === 'action') this.operate?.(this);
    if (act.kind === 'crash-at') this.trap = act;
    if (act.linkFault) this.emit({ kind: 'fault-installed', groups: act.linkFault.groups });
    for (const host of this.listVictims(act)) {
      if (act.kind === 'crash' || act.kind === 'kill') this.end(host, act.kind);
      if (act.kind === 'pause') this.emit({ kind: 'host-paused', node: host.node });
      if (act.kind === 'restart') this.start(host);
    }
  }

  listVictims({ hosts }) {
    const { numbers = [] } = hosts ?? {};
    return this.hosts.filter(({ node }) => numbers.includes(node));
  }

  listServing() {
    const { absentHosts } = this.interpreter.nemesis;
    return this.hosts.filter(
      (host) => host.isUp && !this.stopped.has(host) && !absentHosts.includes(host.node),
    );
  }

  elect() {
    const serving = this.listServing().map(({ node }) => node);
    if (serving.includes(this.leader) || serving.length === 0) this.leaderTick = this.tick;
    if (this.tick < this.leaderTick + FAILOVER / 4) return;
    this.leader = serving.find((node) => node > this.leader) ?? serving[0];
    this.emit({ kind: 'noted', node: this.leader, note: { kind: 'said', text: `leads since ${this.tick}` } });
  }

  end(host, kind) {
    [host.isUp, host.wasKilled] = [false, kind === 'kill'];
    this.emit({
      node: host.node,
      ...(kind === 'kill'
        ? { kind: 'noted', note: { kind: 'process-killed', signal: 'SIGKILL' } }
        : { kind: 'host-crashed' }),
    });
  }

  start(host) {
    this.emit({
      node: host.node,
      ...(host.wasKilled ? { kind: 'noted', note: { kind: 'process-restarted' } } : { kind: 'host-started' }),
    });
    for (const point of this.startPoints ?? [START]) this.after(2, () => this.pass(host, point));
    this.after(4, () => {
      host.isUp = true;
      this.observer.onListen(host.node, 80);
    });
    this.after(12, () => {
      if (host.count < this.writeCount - 50) this.pass(host, CATCH_UP);
      if (host.isUp && !this.stopped.has(host)) host.count = this.writeCount;
    });
  }

  pass(host, point) {
    if (this.stopped.has(host)) return;
    this.observer.onCrashPoint(host.node, toCall(point));
    const { trap, stopped } = this;
    if (!trap?.points.includes(point) || this.tick >= trap.until || !this.listVictims(trap).includes(host))
      return;
    this.emit({ kind: 'crash-point-reached', node: host.node, point });
    this.trap = { ...trap, points: [point] };
    if (stopped.add(host).size > 1) return;
    this.after(1, () => {
      this.trap = undefined;
      stopped.clear();
      for (const victim of this.listVictims(trap)) {
        this.end(victim, trap.effect);
        if (trap.effect === 'crash')
          this.observer.onPowerFailure(victim.node, {
            forms: [trap.unsynced ?? 'drawn'],
            keepsInherited: this.sharesBlocks === true && trap.unsynced === 'newest',
            ...this.loss,
          });
        this.after(trap.downTicks, () => this.start(victim));
      }
    });
  }

  request({ request, by: node, operation }) {
    this.emit({ kind: 'requested', request, node, operation });
    this.after(3, () => {
      const serving = this.listServing();
      const servedBy = this.scenario.baseline?.norm?.writing > 1 ? node : this.leader;
      const isServed = [node, servedBy].every((one) => serving.some((host) => host.node === one));
      if (isServed && operation.kind !== 'read') this.write(serving, servedBy, operation);
      this.emit({
        kind: 'replied',
        request,
        node,
        ...(isServed && { servedBy }),
        outcome: { kind: isServed ? 'ok' : 'unknown' },
      });
    });
  }

  write(serving, server, { key }) {
    this.writeCount += 1;
    this.acknowledged.push({ tick: this.tick, host: server, key });
    for (const host of serving) {
      this.observer.disks.record({
        kind: 'write',
        host: host.node,
        path: 'log',
        offset: 50 * host.count++,
        bytes: { length: 50 },
      });
      this.pass(host, APPEND);
      if (this.writeCount % this.compactionWrites === 0) this.pass(host, COMPACTION);
    }
  }
}
