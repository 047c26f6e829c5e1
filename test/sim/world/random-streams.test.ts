import test from 'ava';
import { key } from '../../../src/base/model/ids.ts';
import { playSimulation } from '../../../src/runner/run/simulation.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { TraceEvent } from '../../../src/sim/trace/event.ts';
import { buildClassic } from '../../../src/store/classic/conf/build.ts';
import { ratio } from '../../base/lib/make-ratio.ts';
import { createAuditedRecorder } from './audited-recorder.ts';
import { type Draft, plainScenario, testcaseWith } from './plain-scenario.ts';

function run(scenario: Scenario): readonly TraceEvent[] {
  const { recorder, events } = createAuditedRecorder();
  playSimulation(scenario, recorder);
  return events;
}

/** For each link and tick, as `from>to@tick`: whether each packet was lost, in order of sending. */
function lossesByLink(events: readonly TraceEvent[]): ReadonlyMap<string, readonly boolean[]> {
  const found = new Map<string, boolean[]>();
  for (const event of events) {
    if (event.kind !== 'sent' && !(event.kind === 'dropped' && event.reason === 'loss')) continue;
    const name = `${event.node}>${event.to}@${event.tick}`;
    const fates = found.get(name) ?? [];
    found.set(name, fates);
    if (event.kind === 'sent') fates.push(false);
    else fates[fates.length - 1] = true;
  }
  return found;
}

const LOSSY = { seed: 11 };
const LOSS: Draft = { kind: 'set-loss', at: 0, loss: ratio(1, 5) };
const read = (at: number, request: number): Draft => {
  return { kind: 'request', at, request, operation: { kind: 'read', key: key('k') }, expected: null };
};

test('another operation does not affect packets on links that it does not use', (t) => {
  const without = lossesByLink(run(plainScenario(8, [LOSS, read(40, 0)], LOSSY)));
  const added = run(plainScenario(8, [LOSS, read(40, 0), read(60, 1)], LOSSY));
  const beside = lossesByLink(added);
  const changed = [...without].filter(([name, fates]) => beside.get(name)?.join() !== fates.join());
  // Only links that carry packets of the new operation may differ, since they have more packets.
  const touched = new Set<string>();
  for (const event of added)
    if (event.kind === 'sent' && event.tick >= 60 && !/gossip|join/.test(event.message.kind))
      touched.add(`${event.node}>${event.to}@${event.tick}`);
  t.true(touched.size > 0 && without.size > 1_000);
  t.deepEqual(
    changed.map(([name]) => name).filter((name) => !touched.has(name)),
    [],
  );
});

test('another node does not affect packets that are sent in both runs', (t) => {
  const small = lossesByLink(run(plainScenario(6, [LOSS], LOSSY)));
  const large = lossesByLink(run(plainScenario(7, [LOSS], LOSSY)));
  const both = [...small].filter(([name, fates]) => large.get(name)?.length === fates.length);
  t.true(both.length > 300, `${both.length} packets in common`);
  t.deepEqual(
    both.filter(([name, fates]) => large.get(name)?.join() !== fates.join()),
    [],
  );
});

test('removing one act does not affect the random choices of the others', (t) => {
  const scenario = buildClassic(testcaseWith({ crud: 'create' }), 5);
  const coordinators = (acts: Scenario['acts']) => {
    const asked = run({ ...scenario, acts, endTick: 120 }).filter((event) => event.kind === 'requested');
    return new Map(asked.map(({ request, node }) => [Number(request), Number(node)]));
  };
  const all = coordinators(scenario.acts);
  t.true(new Set(all.values()).size > 5, 'any node may be asked');
  const fewer = coordinators(scenario.acts.filter(({ number }) => number % 3 !== 0));
  t.is(fewer.size, 66);
  for (const [request, node] of fewer) t.is(all.get(request), node);
});
