import test from 'ava';
import type { NodeId, Tick, Ticks, Timer } from '../../../src/base/lib/numbers.ts';
import { key } from '../../../src/base/model/ids.ts';
import { createRecorder } from '../../../src/runner/run/trace.ts';
import type { TraceEvent } from '../../../src/sim/trace/event.ts';
import type { AnyMessage } from '../../../src/sim/trace/kinds.ts';
import type { HostEffects, HostedNode, HostInput } from '../../../src/sim/world/hosted-node.ts';
import { Simulation } from '../../../src/sim/world/simulation.ts';
import { type Draft, plainScenario } from './plain-scenario.ts';

/** A node that greets another one ten ticks after its start, and notes greetings that it receives. */
class Greeter implements HostedNode {
  readonly #effects: HostEffects;
  readonly #other: NodeId;

  constructor(effects: HostEffects, other: NodeId) {
    this.#effects = effects;
    this.#other = other;
  }

  step({ kind }: HostInput): void {
    if (kind === 'started') this.#effects.setTimer(0 as Timer, 10 as Ticks);
    if (kind === 'elapsed') this.#effects.send(this.#other, { kind: 'guest', text: 'hello' });
  }

  receive(from: NodeId, _message: AnyMessage, now: Tick): void {
    this.#effects.note({ kind: 'said', text: `${now}: n${from}` });
  }
}

function run(drafts: readonly Draft[]): readonly TraceEvent[] {
  const events: TraceEvent[] = [];
  const recorder = createRecorder({ onEvent: (event) => events.push(event) });
  new Simulation<Greeter>(plainScenario(3, drafts), recorder, (world) => ({
    requests: { sendScripted: () => {}, onClientTimer: () => {} },
    boot: ({ number }) => new Greeter(world.effects, world.host((number % 3) + 1).nodeId),
  })).run();
  return events;
}

test('any class that can step and receive can run on a host', (t) => {
  const crash: Draft = { kind: 'crash', at: 5, hosts: { kind: 'numbers', numbers: [2] } };
  const notes = run([crash]).flatMap((event) =>
    event.kind === 'noted' && event.note.kind === 'said' ? [event.note.text] : [],
  );
  t.deepEqual(notes, ['11: n3']);
});

test('acts on replicas and ring changes are skipped for software without them', (t) => {
  const events = run([
    { kind: 'crash', at: 5, hosts: { kind: 'replicas', key: key('k'), ranks: [0] } },
    { kind: 'steer', at: 6, command: 'halt' },
    { kind: 'leave', at: 7, hosts: { kind: 'numbers', numbers: [2] } },
  ]);
  t.deepEqual(
    events.flatMap((event) => (event.kind === 'act-skipped' ? [`${event.act}: ${event.reason}`] : [])),
    ['fail PRIMARY of k: the key has only 0 replicas left', 'halt a change: none is pending'],
  );
});
