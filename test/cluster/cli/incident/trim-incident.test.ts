import test from 'ava';
import { trimIncident } from '../../../../src/cluster/cli/incident/trim-incident.ts';
import type { NodeRecording } from '../../../../src/cluster/server/flight/read-events.ts';

const PAUSE = { node_id: 1, kind: 'paused', since: 20_000, until: 63_000 } as const;
const INCIDENT = { node: 1, since: 20_000, from: 10_000, until: 45_000, faults: [PAUSE] };

/** n1 is paused, n2 records throughout, and the record of n3 ends at this time. Each has an event every 5 s. */
function trim(endMs: number, maxEvents = 100) {
  const flights = [20_000, 70_000, endMs].map((end, index) => {
    const times = Array.from({ length: 8 }, (_, nth) => 10_000 + 5_000 * nth).filter((at) => at <= end);
    const events = times.map((at) => ({ at: at * 1_000 }));
    return { node: index + 1, startedAt: 0, endedAt: end * 1_000, events } as unknown as NodeRecording;
  });
  const { flights: kept, faults, remarks } = trimIncident(INCIDENT, flights, maxEvents);
  const lastMs = Math.max(...kept.flatMap(({ events }) => events.map(({ at }) => at / 1_000)));
  return { nodes: kept.map(({ node }): number => node), lastMs, faults, remarks: remarks.join('; ') };
}

test('a fault that outlasts the replay has no end in it', (t) => {
  t.deepEqual(trim(70_000), {
    nodes: [1, 2, 3],
    lastMs: 45_000,
    faults: [{ ...PAUSE, until: null }],
    remarks: 'the replay stops before the fault of n1 ends',
  });
});

test('a node whose record ends before the fault is left out, and named', (t) => {
  for (const endMs of [5_000, 13_000]) {
    t.like(trim(endMs), { nodes: [1, 2], lastMs: 45_000 });
    t.regex(trim(endMs).remarks, /leaves out n3,/);
  }
});

test('a replay stops where a record ends, or was read no further', (t) => {
  t.like(trim(31_000), { lastMs: 30_000, remarks: 'the replay stops early, where the record of n3 ends' });
  t.like(trim(70_000, 4), {
    lastMs: 25_000,
    remarks: 'the replay stops early, because it can hold no more events',
  });
});
