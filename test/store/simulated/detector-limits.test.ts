import test from 'ava';
import { key } from '../../../src/base/model/ids.ts';
import { FaultTimeline } from '../../../src/check/trace/fault-timeline.ts';
import { simulate } from '../../../src/runner/run/simulate.ts';
import type { LinkFault } from '../../../src/sim/acts/link-fault.ts';
import { StoreTrace } from '../../../src/store/checks/store-trace.ts';
import { createFaultExcusePredicate } from '../../../src/store/simulated/detector-limits.ts';
import { createScenario } from '../../runner/run/drills.ts';

const half = { numerator: 1, denominator: 2 };
const uniform = (max: number) => ({ kind: 'uniform', min: 1, max }) as const;

/** Lists the links whose heartbeats a fault may hold back, each as `observer<member`. */
function silenced(of: LinkFault): string {
  const excuses = createFaultExcusePredicate(
    createScenario({ actions: [{ at: 5, kind: 'install-fault', fault: 7, linkFault: of }] }),
  );
  const fault = { fault: 7, name: of.kind, from: 5, to: 9 };
  const all = [1, 2, 3].flatMap((observer) => [1, 2, 3].map((member) => [observer, member] as const));
  return all
    .filter(([observer, member]) => observer !== member && excuses(fault, observer, member))
    .map(([observer, member]) => `${observer}<${member}`)
    .join(' ');
}

const ALL = '1<2 1<3 2<1 2<3 3<1 3<2';
const cases: readonly { claim: string; of: LinkFault; links: string }[] = [
  { claim: 'duplicates silence nobody', of: { kind: 'duplicate', links: {}, ratio: half }, links: '' },
  { claim: 'loss on all links silences all', of: { kind: 'loss', links: {}, ratio: half }, links: ALL },
  {
    claim: 'loss on one link silences whoever sends or hears by it',
    of: { kind: 'loss', links: { from: [1], to: [2] }, ratio: half },
    links: '2<1 2<3 3<1',
  },
  {
    claim: 'a partition silences across, not within, and not who is in no group',
    of: { kind: 'partition', groups: [[1, 4], [2]], oneWay: true },
    links: '1<2 2<1',
  },
  {
    claim: 'a little lateness silences nobody',
    of: { kind: 'latency', links: {}, shape: uniform(50) },
    links: '',
  },
  {
    claim: 'much lateness silences all',
    of: { kind: 'latency', links: {}, shape: uniform(150) },
    links: ALL,
  },
  {
    claim: 'overtaking by little silences nobody',
    of: { kind: 'reorder', links: {}, ratio: half, by: 60 },
    links: '',
  },
  { claim: 'held links silence', of: { kind: 'hold', links: {} }, links: ALL },
];
for (const { claim, of, links } of cases) {
  test(claim, (t) => {
    t.is(silenced(of), links);
  });
}

test('an isolation excuses only removals across its cut', (t) => {
  const isolate = { kind: 'isolate', fault: 7, oneWay: false } as const;
  const hosts = { kind: 'replicas', key: key('k'), ranks: [0] } as const;
  const scenario = createScenario({ actions: [{ ...isolate, at: 400, hosts }], end: 500 });
  const trace = new StoreTrace();
  simulate(scenario, { onRareEvent: (event) => trace.add(event) });
  const [fault] = new FaultTimeline(trace).linkFaults;
  const alone = fault?.groups?.[0]?.[0] ?? 0;
  const [one = 0, other = 0] = fault?.groups?.[1] ?? [];
  t.is(fault?.groups?.[1]?.length, 4);
  const excuses = createFaultExcusePredicate(scenario);
  if (fault === undefined) return;
  t.true(excuses(fault, one, alone));
  t.true(excuses(fault, alone, one));
  t.false(excuses(fault, one, other));
});

test('of two faults with the same number, the active one counts', (t) => {
  const of = (to: readonly number[]): LinkFault => ({ kind: 'loss', links: { from: [1], to }, ratio: half });
  const install = { kind: 'install-fault', fault: 7 } as const;
  const actions = [
    { ...install, at: 5, linkFault: of([2]) },
    { kind: 'remove-fault', fault: 7, at: 9 } as const,
    { ...install, at: 9, linkFault: of([3]) },
  ];
  const excuses = createFaultExcusePredicate(createScenario({ actions }));
  t.true(excuses({ fault: 7, name: 'loss', from: 5, to: 9 }, 2, 4));
  t.false(excuses({ fault: 7, name: 'loss', from: 9, to: 12 }, 2, 4));
});

test('a node that replaces another on its host has the same links', (t) => {
  const of: LinkFault = { kind: 'loss', links: { from: [1], to: [2] }, ratio: half };
  const excuses = createFaultExcusePredicate(
    createScenario({ actions: [{ at: 5, kind: 'install-fault', fault: 7, linkFault: of }] }),
  );
  const fault = { fault: 7, name: 'loss', from: 5, to: 9 };
  t.true(excuses(fault, 3, 6));
  t.false(excuses(fault, 3, 8));
});

test('packet loss on all links excuses any removal', (t) => {
  t.true(createFaultExcusePredicate(createScenario())({ fault: -1, name: 'loss', from: 5, to: 9 }, 1, 2));
});
