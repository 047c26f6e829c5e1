import { type Key, key, nodeId, requestId } from '../../../src/base/model/ids.ts';
import { ticks } from '../../../src/base/model/time.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { checkCompleteListings } from '../../../src/store/checks/complete-listings.ts';
import { atTick, KEY, TICK_0 } from '../../check/trace/trace-events.ts';
import { testChecker } from './checker-cases.ts';
import { decided, replied, requested } from './operation-events.ts';

const request = requestId(90);
const node = nodeId(1);

/** A request for up to two keys that begin with k and follow `after`, and its reply. */
function page(keys: readonly string[], next?: string, after?: string): readonly RareEvent[] {
  const listing = { prefix: 'k', after: after as Key | undefined, limit: 2 };
  return [
    { ...TICK_0, kind: 'keys-requested', node, request, listing, client: 1 },
    {
      ...TICK_0,
      kind: 'keys-replied',
      node,
      request,
      page: { kind: 'ok', keys: keys.map(key), next: next as Key | undefined },
    },
  ];
}

const written = [requested(1, 'put a'), decided(1, 'put a', '5@n1'), replied(1, 'ok a')];
const expiring = written.map(
  (event): RareEvent =>
    event.kind === 'requested' && event.operation.kind === 'put'
      ? { ...event, operation: { ...event.operation, ttl: ticks(50) } }
      : event,
);
const otherWrites = ['j', 'kb', 'kc', 'kd'].map((name, index): RareEvent => {
  const operation = { kind: 'put', key: key(name), value: 'x' } as const;
  return { ...TICK_0, kind: 'requested', node, request: requestId(10 + index), operation, expected: 'x' };
});
const HEALED: RareEvent = { ...TICK_0, kind: 'healed' };

testChecker('complete listings', (trace) => checkCompleteListings(trace, { settleTicks: 100 }), [
  { title: 'nothing was listed', events: [written], expected: 'undecided' },
  { title: 'an acknowledged key stands on its page', events: [written, page([KEY])], expected: 'holds' },
  {
    title: 'an acknowledged key is missing',
    events: [written, page([])],
    expected: { broken: 'a key is missing' },
  },
  { title: 'it lies behind this page', events: [written, page([], 'j')], expected: 'undecided' },
  {
    title: 'it lies before this page',
    events: [written, otherWrites, page(['kb'], undefined, KEY)],
    expected: 'undecided',
  },
  {
    title: 'it was written after the question',
    events: [requested(1, 'put a'), page([]), decided(1, 'put a', '5@n1'), replied(1, 'ok a')],
    expected: 'undecided',
  },
  {
    title: 'somebody asked to delete it',
    events: [written, requested(2, 'delete'), page([])],
    expected: 'undecided',
  },
  { title: 'its value may have expired', events: [expiring, page([])], expected: 'undecided' },
  {
    title: 'the world has not settled yet',
    events: [atTick(50, HEALED), atTick(51, written, page([]))],
    expected: 'undecided',
  },
  {
    title: 'the world has settled, and it is missing',
    events: [atTick(50, HEALED), atTick(51, written), atTick(151, page([]))],
    expected: { broken: 'a key is missing' },
  },
  {
    title: 'a key that nobody wrote',
    events: [written, page([KEY, 'kz'])],
    expected: { broken: 'a key that nobody wrote' },
  },
  {
    title: 'a key of another prefix',
    events: [otherWrites, page(['j'])],
    expected: { broken: 'a key outside its range' },
  },
  {
    title: 'a key of the page before',
    events: [otherWrites, page(['kb'], undefined, 'kb')],
    expected: { broken: 'a key outside its range' },
  },
  {
    title: 'keys out of order',
    events: [otherWrites, page(['kc', 'kb'])],
    expected: { broken: 'keys out of order' },
  },
  {
    title: 'a key twice',
    events: [otherWrites, page(['kb', 'kb'])],
    expected: { broken: 'keys out of order' },
  },
  {
    title: 'too long a page',
    events: [otherWrites, page(['kb', 'kc', 'kd'])],
    expected: { broken: 'more keys than wanted' },
  },
]);
