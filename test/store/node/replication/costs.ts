import { must } from '../../../../src/base/lib/assert.ts';
import type { Key, NodeId } from '../../../../src/base/model/ids.ts';
import type { Level, Operation } from '../../../../src/base/model/operation.ts';
import { simulate } from '../../../../src/runner/run/simulate.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';
import type { TraceEvent } from '../../../../src/sim/trace/event.ts';
import { Ring } from '../../../../src/store/node/core/ring/ring.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { createScenario } from '../../../runner/run/drills.ts';
import { plainMembers } from '../plain-members.ts';

/** The cost of one operation on a network without faults or other operations. */
export interface Cost {
  readonly level: Level;
  readonly verb: Operation['kind'];
  /** From the request to the reply. A message takes one tick, a write to disk two. */
  readonly ticks: number;
  /** Number of messages between nodes for the operation, including later ones. */
  readonly messages: number;
}

const BACKGROUND: readonly string[] = ['gossip', 'epoch'];
const HOSTS = 5;
const KEY = 'k0' as Key;
const REQUEST_TICK = 600;
const LEVELS: readonly Level[] = ['one', 'quorum', 'linearizable', 'cas'];

/** The cost of each operation at each level, requested from a node that is no replica of the key. */
export function measureCosts(): readonly Cost[] {
  const found = LEVELS.flatMap((level) =>
    (['read', 'put', 'update'] as const).map((verb) => measureCost(level, createOperation(verb, level))),
  );
  return [...found, measureCost('cas', { kind: 'cas', key: KEY, expected: 'before', value: 'after' })];
}

function createOperation(verb: 'read' | 'put' | 'update', level: Level): Operation {
  return verb === 'read' ? { kind: verb, key: KEY, level } : { kind: verb, key: KEY, value: 'after', level };
}

function measureCost(level: Level, operation: Operation): Cost {
  const ring = new Ring(plainMembers([1, 2, 3, 4, 5]), DRILL.tokensPerNode);
  const replicas = ring.preferenceList(KEY, DRILL.replicas);
  const by = must(
    [1, 2, 3, 4, 5].find((host) => !replicas.includes(host as NodeId)),
    'a bystander',
  );
  const events: TraceEvent[] = [];
  simulate(createQuietScenario(operation, by), { onEvent: (event) => events.push(event) });
  const answer = must(
    events.find((event) => event.kind === 'replied' && event.request === 1),
    'an answer',
  );
  const messages = events.filter(
    (event) =>
      event.kind === 'sent' && event.tick >= REQUEST_TICK && !BACKGROUND.includes(event.message.kind),
  );
  return { level, verb: operation.kind, ticks: answer.tick - REQUEST_TICK, messages: messages.length };
}

function createQuietScenario(operation: Operation, by: number): Scenario {
  const before: Operation = { kind: 'put', key: KEY, value: 'before', level: 'quorum' };
  const scenario = createScenario({
    hosts: HOSTS,
    latency: { kind: 'uniform', min: 1, max: 1 },
    settings: { antiEntropyIntervalTicks: 0 } as Scenario['settings'],
    actions: [
      { kind: 'request', at: 400, request: 0, operation: before, expected: 'before', by },
      { kind: 'request', at: REQUEST_TICK, request: 1, operation, expected: null, by },
    ],
    end: 700,
  });
  return { ...scenario, workload: undefined };
}
