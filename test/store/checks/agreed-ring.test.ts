import { nodeId } from '../../../src/base/model/ids.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { checkAgreedRing } from '../../../src/store/checks/agreed-ring.ts';
import { noted, TICK_0 } from '../../check/trace/trace-events.ts';
import { testChecker } from './checker-cases.ts';
import { surveyed } from './survey-events.ts';

/** The notes of nodes that adopt an epoch: `2: 1 2 3` names its owners, `2: 1 2 3 > 1 2 4` also the future ones. */
function adopted(text: string, ...nodes: readonly number[]): readonly RareEvent[] {
  const [number = '', rings = ''] = text.split(': ');
  const [owners = [], target] = rings
    .split(' > ')
    .map((ring) => ring.split(' ').map((id) => nodeId(Number(id))));
  const plain = { kind: 'epoch-adopted', epoch: Number(number), owners } as const;
  return nodes.map((node) => noted(node, target === undefined ? plain : { ...plain, target }));
}

const founded = adopted('1: 1 2 3', 1, 2, 3);
const planned = adopted('2: 1 2 3 > 1 2 4', 1, 2, 4);
const completed = adopted('3: 1 2 4', 1, 2, 4);
const alive = (...nodes: readonly number[]) => nodes.map((node) => surveyed(node, []));
const damaged = (rotten: number): RareEvent => ({
  ...TICK_0,
  kind: 'disk-damaged',
  node: nodeId(1),
  torn: 1,
  rotten,
});

testChecker('agreed ring', (trace) => checkAgreedRing(trace), [
  { title: 'nothing agreed', events: alive(1, 2), expected: 'undecided' },
  {
    title: 'a change that was completed',
    events: [founded, planned, completed, alive(1, 2, 3, 4)],
    expected: 'holds',
  },
  {
    title: 'a change that was undone',
    events: [founded, planned, adopted('3: 1 2 3', 1, 2, 3), alive(1, 2, 3, 4)],
    expected: 'holds',
  },
  {
    title: 'an epoch that passed by a node',
    events: [founded, adopted('2: 1 2 3 > 1 2 4', 1, 4), completed, alive(1, 2, 4)],
    expected: 'holds',
  },
  {
    title: 'other owners under one number',
    events: [founded, adopted('2: 1 2', 1), adopted('2: 1 3', 3)],
    expected: { broken: 'two epochs of one number' },
  },
  {
    title: 'another ring to come under one number',
    events: [founded, planned, adopted('2: 1 2 3 > 1 2', 3)],
    expected: { broken: 'two epochs of one number' },
  },
  {
    title: 'an epoch adopted twice',
    events: [founded, adopted('1: 1 2 3', 2)],
    expected: { broken: 'a node that went back to an earlier epoch' },
  },
  {
    title: 'a torn disk is no excuse for going back',
    events: [founded, planned, damaged(0), adopted('1: 1 2 3', 1)],
    expected: { broken: 'a node that went back to an earlier epoch' },
  },
  {
    title: 'a rotten disk is one',
    events: [founded, planned, damaged(1), adopted('1: 1 2 3', 1), completed, alive(1, 2)],
    expected: 'holds',
  },
  {
    title: 'owners out of nowhere',
    events: [founded, adopted('2: 1 2 4', 1)],
    expected: { broken: 'owners that the epoch before did not name' },
  },
  {
    title: 'a change without an end',
    events: [founded, planned, alive(1, 2, 4)],
    expected: { broken: 'a change that is pending at the end' },
  },
  {
    title: 'a live owner that is behind',
    events: [founded, planned, adopted('3: 1 2 4', 1, 4), alive(1, 2, 4)],
    expected: { broken: 'live owners in different epochs' },
  },
  {
    title: 'an owner that is behind and down',
    events: [founded, planned, adopted('3: 1 2 4', 1, 4), alive(1, 4)],
    expected: 'holds',
  },
]);

testChecker(
  'agreed ring of two clusters',
  (trace) => checkAgreedRing(trace, { clusterOf: (node) => (node <= 3 ? 'blue' : 'green') }),
  [
    {
      title: 'each has epochs of its own',
      events: [founded, adopted('1: 4 5', 4, 5), alive(1, 2, 3, 4, 5)],
      expected: 'holds',
    },
  ],
);
