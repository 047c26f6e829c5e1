import test from 'ava';
import { nodeId } from '../../../../src/base/model/ids.ts';
import { downgradeMessage } from '../../../../src/store/format/message.ts';
import { packSeat } from '../../../../src/store/node/core/membership/seat.ts';
import type { Effects } from '../../../../src/store/node/effect.ts';
import type { Note } from '../../../../src/store/node/note.ts';
import type { Epoch } from '../../../../src/store/node/ownership/epoch.ts';
import { widenChange } from '../../../../src/store/node/ownership/next-epoch.ts';
import { OwnerReports } from '../../../../src/store/node/ownership/owner-reports.ts';
import type { OwnerReport } from '../../../../src/store/node/ownership/report-message.ts';
import { epochOf, owners } from './epochs.ts';
import { createHeadroom, report } from './reports.ts';

type Reports = readonly (OwnerReport | undefined)[];
const numberFromOne = (reports: Reports) => Object.fromEntries(reports.map((one, index) => [index + 1, one]));
const repeat = (count: number, one: OwnerReport): Reports => Array.from({ length: count }, () => one);

interface Removal {
  /** Of the nodes from 1 on. The next node is absent, and is removed. */
  readonly reports: Reports;
  readonly seats?: readonly (readonly [zone: number, weight: number])[];
  readonly by?: 'by-hand';
  readonly overfills: number | undefined;
}

const REMOVALS: Readonly<Record<string, Removal>> = {
  'three nodes at 60 % have room for a fourth': { reports: repeat(3, report(60)), overfills: undefined },
  'three nodes at 70 % have none': { reports: repeat(3, report(70)), overfills: 1 },
  'an operator may fill them further': {
    reports: repeat(3, report(69)),
    by: 'by-hand',
    overfills: undefined,
  },
  'so may the leader, once deleted keys have filled them anyway': {
    reports: repeat(3, report(69, 96)),
    overfills: undefined,
  },
  'an operator may not fill them': { reports: repeat(3, report(80)), by: 'by-hand', overfills: 1 },
  'nodes that gain no key are never too full': { reports: repeat(2, report(100)), overfills: undefined },
  'each owner is judged by its own limit': {
    reports: [report(30), report(30), report(30, 30, 40)],
    overfills: 3,
  },
  'each owner is judged by its own data': { reports: [report(40), report(80), report(40)], overfills: 2 },
  'an owner that relearns will hold as much as the others': {
    reports: [report(60), report(60), { ...report(0, 0, 70), isRelearning: true }],
    overfills: 3,
  },
  'tombstones up to the reserve do not count': { reports: repeat(3, report(30, 108)), overfills: undefined },
  'tombstones count toward the ceiling': { reports: repeat(3, report(30, 120)), overfills: 1 },
  'an owner without figures prevents nothing': {
    reports: [report(60), undefined, undefined],
    overfills: undefined,
  },
  'one owner with figures is enough to refuse': { reports: [undefined, report(80), undefined], overfills: 2 },
  'beside an owner without figures, tombstones count': {
    reports: [report(30, 80), undefined, undefined],
    overfills: 1,
  },
  'five nodes at 60 % have room for a sixth': { reports: repeat(5, report(60)), overfills: undefined },
  'the keys of a zone stay in that zone': {
    reports: repeat(5, report(60)),
    seats: [1, 1, 2, 2, 3, 3].map((zone) => [zone, 1]),
    overfills: 5,
  },
  'a heavy owner leaves more keys': {
    reports: repeat(5, report(66)),
    seats: [1, 1, 1, 1, 1, 8].map((weight) => [0, weight]),
    overfills: 1,
  },
};

for (const [title, { reports, seats, by = 'automatic', overfills }] of Object.entries(REMOVALS))
  test(title, (t) => {
    const all = owners([...reports, 'absent'].map((_, index) => index + 1)).map((owner, index) => ({
      ...owner,
      seat: packSeat(...(seats?.[index] ?? [0, 1])),
    }));
    const shortage = createHeadroom(numberFromOne(reports)).findShortage(all, all.slice(0, -1), by);
    t.is<number | undefined, number | undefined>(shortage?.node, overfills);
  });

const REMOVING = epochOf(2, [1, 2, 3, 4], [1, 2, 3]);
const CHANGES: Readonly<Record<string, readonly [Epoch, Reports, stuckAt: number | undefined]>> = {
  'a change goes on beyond the limit': [REMOVING, repeat(3, report(120, 140)), undefined],
  'live keys can make a change stuck': [REMOVING, [report(90), report(125), report(90)], 2],
  'tombstones at the ceiling make a change stuck': [REMOVING, repeat(3, report(30, 150)), 1],
  'an owner without figures is taken to be as full as another': [
    REMOVING,
    [report(96), undefined, undefined],
    1,
  ],
  'a paused change is not stuck': [{ ...REMOVING, paused: true }, repeat(3, report(130)), undefined],
};

for (const [title, [epoch, reports, stuckAt]] of Object.entries(CHANGES))
  test(title, (t) => {
    const headroom = createHeadroom(numberFromOne(reports));
    const notes: Note[] = [];
    const effects = { note: (note: Note) => void notes.push(note) } as Effects;
    headroom.onTimer(epoch, effects);
    t.is(headroom.findStuckOwner(epoch), undefined);
    for (let interval = 0; interval < 20; interval += 1) headroom.onTimer(epoch, effects);
    t.is<number | undefined, number | undefined>(headroom.findStuckOwner(epoch), stuckAt);
    t.is(notes.length, stuckAt === undefined ? 0 : 1);
    t.is(headroom.findStuckOwner({ ...epoch, number: 3 }), undefined);
  });

test('a widened change keeps its owners, and the nodes that were joining or leaving', (t) => {
  const pending = epochOf(2, [1, 2, 3, 4], [1, 2, 3, 5]);
  const target = [...owners([1, 2, 3]), ...owners([5], 2), ...owners([6], 3)];
  t.deepEqual(widenChange(pending, { join: owners([4, 6]), leave: [] }), { ...pending, number: 3, target });
  t.is(widenChange(pending, { join: owners([4, 5]), leave: [] }), undefined);
});

test('the report of a node that has fallen silent is forgotten', (t) => {
  const reports = new OwnerReports({ id: nodeId(1), isUp: () => false, createReport: () => report(1) });
  reports.receive(nodeId(2), report(2));
  const known = Array.from({ length: 13 }, () => {
    reports.onTimer(REMOVING, {} as Effects);
    return reports.find(nodeId(2));
  });
  t.deepEqual(known.slice(-2), [report(2), undefined]);
});

test('a node of 0.14.0 gets no report', (t) => {
  t.is(downgradeMessage({ kind: 'owner-report', report: report(1) }), undefined);
});
