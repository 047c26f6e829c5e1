import test from 'ava';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import { simulate } from '../../../../src/runner/run/simulate.ts';
import type { TraceEvent } from '../../../../src/sim/trace/event.ts';

/** Node 2 sends a write to nodes 1 and 3 at tick 410. The fault affects its packet to node 3. */
const scenarioWith = (fate: string) => `
title: one packet
cluster: { nodes: 3 }
network: { latency: 3 }
faults:
  ${fate}
  - { at: 410, operation: { put: k, value: v, by: n2 } }
end: 470
`;

type Ending = Extract<TraceEvent, { kind: 'received' | 'dropped' }>;

function findFates(fate: string): readonly Ending[] {
  const events: TraceEvent[] = [];
  const scenario = readScenarioFile(scenarioWith(fate), 'one.yaml').build();
  simulate(scenario, { onEvent: (event) => events.push(event) });
  return events.flatMap((event) =>
    (event.kind === 'received' || event.kind === 'dropped') && event.message.kind === 'replicate'
      ? [event]
      : [],
  );
}

const fatesToNode3 = (fate: string) =>
  findFates(fate).flatMap((event) =>
    event.node === 3 || ('to' in event && event.to === 3) ? [`${event.kind} at ${event.tick}`] : [],
  );

const packetFault = (befalls: string) => `- { at: 409, packet: { from: n2, to: n3, sent: 410, ${befalls} } }`;

const cases: readonly (readonly [title: string, fate: string, seen: readonly string[]])[] = [
  ['nothing befalls a packet that is not named', '', ['received at 413']],
  ['a named packet is lost', packetFault('lost: true'), ['dropped at 410']],
  ['a named packet is late', packetFault('late: 7'), ['received at 420']],
  ['a named packet arrives twice', packetFault('twice: true'), ['received at 413', 'received at 413']],
  [
    'a second packet of the link and tick is not the first',
    packetFault('nth: 2, lost: true'),
    ['received at 413'],
  ],
];

for (const [title, fate, seen] of cases) {
  test(title, (t) => {
    t.deepEqual(fatesToNode3(fate), seen);
  });
}

test('a fault for one packet affects only its link', (t) => {
  const others = findFates(packetFault('lost: true')).filter(({ kind }) => kind === 'received');
  t.deepEqual(
    others.map(({ tick }) => tick),
    [413],
  );
});

test('formatting a fault for one packet and parsing it again gives the same scenario', (t) => {
  for (const [, fate] of cases) {
    const scenario = readScenarioFile(scenarioWith(fate), 'one.yaml').build();
    t.deepEqual(readScenarioFile(formatScenario(scenario), 'again.yaml').build(), scenario);
  }
});
