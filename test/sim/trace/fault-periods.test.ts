import test from 'ava';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { listFaultPeriods } from '../../../src/sim/trace/fault-periods.ts';
import { hostNumber } from '../../../src/sim/world/node-ids.ts';

/** Each event happens at the tick of its index, in a cluster of three hosts. */
function listPeriods(...events: readonly object[]): readonly string[] {
  const trace = events.map((event, tick) => ({ ...event, tick }) as RareEvent);
  return listFaultPeriods(trace, (node) => hostNumber(node, 3)).map(
    ({ kind, host = 'network', from, to }) => `${kind} ${host} ${from.tick}..${to?.tick ?? ''}`,
  );
}

test('a crash ends a pause of its own host, and lasts until the host starts, even as a new node', (t) => {
  const periods = listPeriods(
    { kind: 'host-paused', node: 1 },
    { kind: 'host-paused', node: 2 },
    { kind: 'host-crashed', node: 1 },
    { kind: 'host-started', node: 4 },
  );
  t.deepEqual(periods, ['paused 1 0..2', 'paused 2 1..', 'down 1 2..3']);
});

test('a fault of a disk replaces the last one, while faults of links overlap', (t) => {
  const periods = listPeriods(
    { kind: 'disk-changed', node: 1, fault: 'stall' },
    { kind: 'disk-changed', node: 1, fault: 'full' },
    { kind: 'fault-installed', fault: 1 },
    { kind: 'fault-installed', fault: 2 },
    { kind: 'fault-removed', fault: 1 },
    { kind: 'disk-changed', node: 1, fault: 'sound' },
  );
  t.deepEqual(periods, ['disk 1 0..1', 'disk 1 1..5', 'link network 2..4', 'link network 3..']);
});

test('a heal ends loss and slowness, but a host is down until it has started', (t) => {
  const periods = listPeriods(
    { kind: 'loss-changed', loss: { numerator: 1, denominator: 2 } },
    { kind: 'host-slowed', node: 1, byTicks: 5 },
    { kind: 'host-crashed', node: 2 },
    { kind: 'healed' },
    { kind: 'host-started', node: 2 },
  );
  t.deepEqual(periods, ['loss network 0..3', 'slow 1 1..3', 'down 2 2..4']);
});

test('a signal takes no time, and a killed process is stopped until its restart', (t) => {
  const events = ['signal-received', 'process-killed', 'process-restarted'].map((kind) => ({
    kind: 'noted',
    node: 1,
    note: { kind },
  }));
  t.deepEqual(listPeriods(...events), ['signal 1 0..0', 'stopped 1 1..2']);
});
