import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import type { PointsTable } from '../../../../src/check/points-table.ts';
import { simulate } from '../../../../src/runner/run/simulate.ts';
import type { ClassicGrading, Scenario } from '../../../../src/scenario/scenario.ts';
import { buildClassic } from '../../../../src/store/classic/conf/build.ts';
import { SWIM_SETTINGS } from '../../../../src/store/classic/conf/settings.ts';
import { parseClassic } from '../../../../src/store/classic/conf/testcase.ts';
import { DbgLog } from '../../../../src/store/classic/logs/dbg-log.ts';
import { Grader } from '../../../../src/store/classic/points/grader.ts';
import type { ClassicTestcaseKind } from '../../../../src/store/classic/points/subject.ts';
import {
  findTestcaseKind,
  TESTCASE_KIND_BY_FILE_NAME,
} from '../../../../src/store/classic/points/subject.ts';
import { IS_SOAK } from '../../../soak.ts';
import { readLog } from '../logs/read-whole-log.ts';
import { countLines } from './course/count-lines.ts';

const TESTCASES: Readonly<Record<string, string>> = {
  create: 'CRUD_TEST: CREATE',
  read: 'CRUD_TEST: READ',
  update: 'CRUD_TEST: UPDATE',
  delete: 'CRUD_TEST: DELETE',
  singlefailure: 'SINGLE_FAILURE: 1',
  multifailure: 'SINGLE_FAILURE: 0',
  msgdropsinglefailure: 'SINGLE_FAILURE: 1\nDROP_MSG: 1\nMSG_DROP_PROB: 0.1',
};

function scenarioOf(name: string, nodes: number, seed: number): Scenario {
  return buildClassic(parseClassic(`MAX_NNB: ${nodes}\n${TESTCASES[name]}\n`, `${name}.conf`), seed);
}

function run(scenario: Scenario): string {
  let text = '';
  const log = new DbgLog((chunk) => {
    text += chunk;
  });
  simulate(scenario, { onRareEvent: (event) => log.add(event) });
  log.end();
  return text;
}

interface Graded {
  readonly table: PointsTable;
  /** What the course makes of the same log. */
  readonly course: PointsTable;
  readonly unknown: number;
}

function grade(name: string, scenario: Scenario): Graded {
  const text = run(scenario);
  const { records, unknown } = readLog(text);
  const subject = must(findTestcaseKind(name), name);
  const course = countLines(subject, text, scenario.hosts.length);
  return { table: Grader.fromRecords(subject, records).grade(), course, unknown };
}

/** What is gradable in the four store testcases, of 3, 7, 40 and 40 points; membership has 30 each from two nodes on. */
const GROUPS: readonly (readonly [number, readonly [number, number, number, number]])[] = [
  [1, [0, 0, 0, 0]],
  [2, [3, 7, 6, 6]],
  [3, [3, 7, 15, 15]],
  [4, [3, 7, 21, 21]],
  [5, [3, 7, 34, 34]],
  [6, [3, 7, 34, 34]],
  [7, [3, 7, 40, 40]],
  [10, [3, 7, 40, 40]],
  [26, [3, 7, 40, 40]],
];

for (const [nodes, [create, remove, read, update]] of GROUPS) {
  test(`a simulated group of ${nodes} earns every gradable point of the seven testcases`, (t) => {
    const membership = nodes === 1 ? 0 : 30;
    const gradable: Readonly<Record<string, number>> = { create, delete: remove, read, update };
    for (const name of Object.keys(TESTCASES)) {
      for (const seed of IS_SOAK ? [1, 2] : [1 + (nodes % 2)]) {
        const { table, course, unknown } = grade(name, scenarioOf(name, nodes, seed));
        t.is(unknown, 0);
        t.is(course.gradable, table.gradable, name);
        t.is(course.earned, course.gradable, JSON.stringify(course.rows));
        t.is(table.gradable, gradable[name] ?? membership, name);
        t.is(table.earned, table.gradable, JSON.stringify(table.rows));
      }
    }
  });
}

for (const name of ['create', 'read', 'update', 'delete', 'singlefailure', 'multifailure']) {
  test(`${name}: a group of 60 with the settings of thousands earns all points`, (t) => {
    for (const seed of IS_SOAK ? [1, 2, 3] : [1]) {
      const scenario = scenarioOf(name, 60, seed);
      const { table } = grade(name, { ...scenario, settings: SWIM_SETTINGS });
      t.is(table.earned, table.total, JSON.stringify(table.rows));
    }
  });
}

test('the seven testcases make 90 points for the store and 90 for membership', (t) => {
  const totals = Object.keys(TESTCASES).map(
    (name) => Grader.fromRecords(must(TESTCASE_KIND_BY_FILE_NAME[name], name), []).grade().total,
  );
  t.deepEqual(totals, [3, 40, 40, 7, 30, 30, 30]);
});

test('every way a scenario wants to be graded has its subject', (t) => {
  const subjects: readonly ClassicTestcaseKind[] = Object.values(TESTCASE_KIND_BY_FILE_NAME);
  const gradings: readonly ClassicGrading[] = subjects;
  t.is(new Set(gradings).size, 7);
  t.is(findTestcaseKind('toString'), undefined);
});
