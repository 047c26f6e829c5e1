import test from 'ava';
import { findIncident } from '../../../src/cluster/controller/incident.ts';
import { Problem } from '../../../src/cluster/server/rest/problem.ts';

const fault = (node: number, since: number, until: number | null) =>
  ({ node_id: node, kind: 'ended', since, until }) as const;

test('an incident has the faults of its time, and of a long fault the beginning', (t) => {
  const faults = [fault(1, 500_000, null), fault(2, 101_000, 102_000), fault(3, 100_000, null)];
  t.deepEqual(findIncident(faults, 'node=3&since=100000', 600_000), {
    node: 3,
    since: 100_000,
    from: 90_000,
    until: 125_000,
    faults: faults.slice(1),
  });
});

test('a silent node is replayed as paused', (t) => {
  const silence = { ...fault(1, 100, 200), kind: 'silent' } as const;
  t.like(findIncident([silence], 'node=1&since=100', 300).faults, [{ kind: 'paused' }]);
});

test('a fault that the controller does not know is refused', (t) => {
  for (const query of ['', 'node=2&since=1', 'node=x&since=100000'])
    t.throws(() => findIncident([fault(1, 100_000, null)], query, 600_000), { instanceOf: Problem });
});
