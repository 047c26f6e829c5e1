import { nodeId } from '../../../src/base/model/ids.ts';
import { checkMemoryLimit } from '../../../src/store/checks/memory-limit.ts';
import { noted } from '../../check/trace/trace-events.ts';
import { testChecker } from './checker-cases.ts';
import { replied, requested } from './operation-events.ts';

const peak = (bytes: number) => [noted(1, { kind: 'memory-peaked', bytes })];
const CHANGE = [
  noted(1, { kind: 'epoch-adopted', epoch: 2, owners: [nodeId(1), nodeId(2)], target: [nodeId(1)] }),
];
const BEYOND = { broken: 'a node beyond its reserve' };
/** One of these is in progress at a time, which allows about 1 040 bytes. */
const deleteTwice = (outcome: string) =>
  [0, 1].flatMap((id) => [requested(id, 'delete'), replied(id, outcome)]);

testChecker('memory-limit', (trace) => checkMemoryLimit(trace, 10_000), [
  { title: 'a node may use its whole reserve', events: [peak(11_000)], expected: 'holds' },
  { title: 'any peak counts', events: [peak(11_001), peak(9_600)], expected: BEYOND },
  { title: 'a handover may pass the reserve', events: [CHANGE, peak(15_000)], expected: 'holds' },
  {
    title: 'a later handover excuses no peak',
    events: [peak(11_001), CHANGE, peak(14_000)],
    expected: BEYOND,
  },
  { title: 'a handover has a ceiling', events: [CHANGE, peak(15_001)], expected: BEYOND },
  { title: 'a deleted key may keep a lineage', events: [deleteTwice('ok'), peak(12_200)], expected: 'holds' },
  {
    title: 'a key that is deleted twice keeps one',
    events: [deleteTwice('ok'), peak(12_300)],
    expected: BEYOND,
  },
  {
    title: 'a missing key keeps none',
    events: [deleteTwice('failed not-found'), peak(12_200)],
    expected: BEYOND,
  },
  { title: 'a node that was never full shows nothing', events: [deleteTwice('ok')], expected: 'undecided' },
]);
