import { nodeId, requestId } from '../../../src/base/model/ids.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { checkWatches } from '../../../src/store/checks/watches.ts';
import { KEY, parseVersion, TICK_0 } from '../../check/trace/trace-events.ts';
import { testChecker } from './checker-cases.ts';
import { decided, replied, requested } from './operation-events.ts';
import { surveyedCopies } from './survey-events.ts';

const node = nodeId(1);

const opened = (watch: number, prefix = 'k'): RareEvent => ({
  ...TICK_0,
  kind: 'watch-opened',
  node,
  watch: requestId(watch),
  selection: { prefix },
  client: 9,
});

/** A change that a watcher receives: `a 5@n1`, or `-` for a deletion. Without a version, no node has a record. */
function changed(text: string, watch = 90): RareEvent {
  const [value = '', version = ''] = text.split(' ');
  const change = {
    key: KEY,
    value: value === '-' ? null : value,
    version: version === '' ? undefined : parseVersion(version),
  };
  return {
    ...TICK_0,
    kind: 'watch-told',
    node,
    watch: requestId(watch),
    told: { kind: 'changed', ...change },
  };
}

const written = [
  requested(1, 'put a'),
  decided(1, 'put a', '5@n1'),
  replied(1, 'ok a'),
  requested(2, 'put b'),
  decided(2, 'put b', '7@n1'),
  replied(2, 'ok b'),
];
const HEALED: RareEvent = { ...TICK_0, kind: 'healed' };
const end = [HEALED, ...surveyedCopies('b 7@n1')];

const reached = (watch = 90): RareEvent => ({
  ...TICK_0,
  kind: 'watch-told',
  node,
  watch: requestId(watch),
  told: { kind: 'reached', position: [] },
});
const purged: RareEvent = {
  ...TICK_0,
  kind: 'noted',
  node,
  note: { kind: 'tombstone-purged', key: KEY, version: parseVersion('8@n1') },
};

testChecker('watches', (trace) => checkWatches(trace, { tombstoneTicks: 100, keepsValues: true }), [
  {
    title: 'a watch never sends a position',
    events: [written, [opened(90), changed('b 7@n1')], end],
    expected: { broken: 'a start that did not end' },
  },
  {
    title: 'a deletion is purged too early to be sent',
    events: [written, [opened(90), changed('b 7@n1'), reached(), purged, HEALED]],
    expected: { broken: 'a deletion that was not sent' },
  },
  { title: 'nothing was told', events: [written, [opened(90)]], expected: 'undecided' },
  {
    title: 'versions may be skipped',
    events: [written, [opened(90), changed('b 7@n1'), reached()], end],
    expected: 'holds',
  },
  {
    title: 'a version may be told again',
    events: [written, [opened(90), changed('a 5@n1'), changed('a 5@n1'), changed('b 7@n1'), reached()], end],
    expected: 'holds',
  },
  {
    title: 'the next coordinator goes back',
    events: [written, [opened(90), changed('b 7@n1'), opened(91), changed('a 5@n1', 91)], end],
    expected: { broken: 'versions out of order' },
  },
  {
    title: 'the newest version is not told',
    events: [written, [opened(90), changed('a 5@n1')], end],
    expected: { broken: 'a newest version that was not sent' },
  },
  {
    title: 'nobody asked for the value',
    events: [written, [opened(90), changed('x 6@n1')], end],
    expected: { broken: 'a change that nobody wrote' },
  },
  {
    title: 'the value is that of another version',
    events: [written, [opened(90), changed('a 7@n1')], end],
    expected: { broken: 'a change that nobody wrote' },
  },
  {
    title: 'what was told is gone',
    events: [written, [opened(90), changed('b 7@n1')], surveyedCopies('a 5@n1')],
    expected: { broken: 'a received change was lost' },
  },
  {
    title: 'a key is gone before anything was told of it',
    events: [written, [opened(90), changed('-'), changed('b 7@n1')], end],
    expected: { broken: 'a deletion of nothing' },
  },
  {
    title: 'the key is not watched',
    events: [written, [opened(90, 'other'), changed('b 7@n1')], end],
    expected: { broken: 'a key that is not watched' },
  },
]);
