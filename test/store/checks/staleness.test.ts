import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { checkStaleness } from '../../../src/store/checks/staleness.ts';
import { KEY, noted, parseVersion } from '../../check/trace/trace-events.ts';
import { testChecker } from './checker-cases.ts';
import { acknowledgedWrite, decided, replied, requested } from './operation-events.ts';

const read = (request: number, value: string, version: string): readonly RareEvent[] => [
  requested(request, 'read'),
  decided(request, `read ${value}`, version),
  replied(request, `ok ${value}`),
];
const readMissing = (request: number): readonly RareEvent[] => [
  requested(request, 'read'),
  decided(request, 'read', undefined, { success: false }),
  replied(request, 'failed not-found'),
];
const purged = (version: string) =>
  noted(2, { kind: 'tombstone-purged', key: KEY, version: parseVersion(version) });
/** Moves events to later ticks. */
const later = (ticks: number, events: readonly RareEvent[]): readonly RareEvent[] =>
  events.map((event) => ({ ...event, tick: (event.tick + ticks) as typeof event.tick }));

testChecker('staleness', (trace) => checkStaleness(trace, { maxAgeTicks: 0 }), [
  {
    title: 'the newest version is read',
    events: [
      acknowledgedWrite(0, 'put a', '1@n1'),
      acknowledgedWrite(1, 'put b', '2@n1'),
      read(2, 'b', '2@n1'),
    ],
    expected: 'holds',
  },
  {
    title: 'an older one is read after a newer one was answered',
    events: [
      acknowledgedWrite(0, 'put a', '1@n1'),
      acknowledgedWrite(1, 'put b', '2@n1'),
      read(2, 'a', '1@n1'),
    ],
    expected: { broken: 'a stale read' },
  },
  {
    title: 'a write that is still open makes nothing stale',
    events: [
      acknowledgedWrite(0, 'put a', '1@n1'),
      requested(1, 'put b'),
      decided(1, 'put b', '2@n1'),
      read(2, 'a', '1@n1'),
    ],
    expected: 'holds',
  },
  {
    title: 'nothing is read of what was written',
    events: [acknowledgedWrite(0, 'put a', '1@n1'), readMissing(1)],
    expected: { broken: 'a stale read' },
  },
  {
    title: 'a deletion of unknown fate was purged before the read',
    events: [acknowledgedWrite(0, 'put a', '1@n1'), requested(1, 'delete'), purged('2@n2'), readMissing(2)],
    expected: 'holds',
  },
  {
    title: 'what was purged is older than what was written, or went later',
    events: [purged('1@n1'), acknowledgedWrite(0, 'put a', '2@n1'), readMissing(1), purged('3@n1')],
    expected: { broken: 'a stale read' },
  },
]);

testChecker('staleness', (trace) => checkStaleness(trace, { maxAgeTicks: 10 }), [
  {
    title: 'ten ticks are not more than ten',
    events: [
      acknowledgedWrite(0, 'put a', '1@n1'),
      acknowledgedWrite(1, 'put b', '2@n1'),
      later(10, read(2, 'a', '1@n1')),
    ],
    expected: 'holds',
  },
  {
    title: 'eleven ticks are, counted from the first newer write',
    events: [
      acknowledgedWrite(0, 'put a', '1@n1'),
      acknowledgedWrite(1, 'put b', '2@n1'),
      later(6, acknowledgedWrite(2, 'put c', '3@n1')),
      later(11, read(3, 'a', '1@n1')),
    ],
    expected: { broken: 'a stale read' },
  },
]);
