import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { gradeLog } from '../../../../src/cli/grade/grade-log.ts';
import { simulate } from '../../../../src/runner/run/simulate.ts';
import { buildClassic } from '../../../../src/store/classic/conf/build.ts';
import { parseClassic } from '../../../../src/store/classic/conf/testcase.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { temporaryFolder, testcases } from '../../../cli/application.ts';

const REPAIR_LINE = ' 1.0.0.0:0 [200] server: create success at time 200, transID=-1, key=k, value=v';

/** Grades a log of the built-in node in the shape of the course's framework, which begins each record with a line break. */
function gradeEdited(
  t: ExecutionContext,
  run: string,
  edit: (log: string) => string,
  as = run,
  strict = false,
) {
  let log = '';
  simulate(loadTestcase(join(testcases, `${run}.conf`)).build(1), { dbgLog: (chunk) => (log += chunk) });
  const path = join(temporaryFolder(t), 'dbg.log');
  writeFileSync(path, edit(`${log.replace('131\n 1.0.0.0:0', '131\n\n')} 1.0.0.0:0 [500] @@time=500`));
  return gradeLog({ path, testcase: as }, { requiredNodeCount: 10, strict });
}

test('a wrong value is named, in a complete log that ends with a debug line', (t) => {
  const { points, remarks } = gradeEdited(
    t,
    'read',
    (log) =>
      `${log.replaceAll(/(coordinator: read success.*value=).*/g, '$1')}\n${REPAIR_LINE}\n 1.0.0.0:0 [699] bye`,
  );
  t.is(points.earned, 31);
  t.regex(
    points.rows[1]?.seen ?? '',
    /this line lacks the value value79: "\S+ \[177\] coordinator: read success.*value="$/,
  );
  t.deepEqual(remarks, []);
});

test('a success for a missing key is named', (t) => {
  const { points } = gradeEdited(t, 'read', (log) =>
    log.replaceAll(/read fail(.*invalidKey)/g, 'read success$1, value='),
  );
  t.is(points.earned, 37);
  t.regex(points.rows[5]?.seen ?? '', /this line says success.*: ".*server: read success.*invalidKey/);
});

test('the log of a program that has crashed after the last step gets a remark', (t) => {
  const { remarks } = gradeEdited(t, 'singlefailure', (log) => log.replace(/(removed at time \d+).*/s, '$1'));
  t.regex(remarks.join(), /^the log ends at tick 1\d\d, .*the program may have crashed$/);
});

test('five failures earn only the points for joining as msgdropsinglefailure', (t) => {
  for (const strict of [false, true])
    t.is(gradeEdited(t, 'multifailure', (log) => log, 'msgdropsinglefailure', strict).points.earned, 15);
});

test('a key-value testcase with DROP_MSG: 1 is refused', (t) => {
  const text = 'MAX_NNB: 10\nCRUD_TEST: READ\nDROP_MSG: 1\n';
  t.throws(() => parseClassic(text, 'a.conf'), { message: /^a\.conf:3:11: DROP_MSG cannot be 1.*--loss/ });
});

test('a loss of nothing neither begins nor ends', (t) => {
  const { acts } = buildClassic(parseClassic('MAX_NNB: 10\nDROP_MSG: 1\n', 'a.conf'), 1);
  t.deepEqual(
    acts.map(({ kind }) => kind),
    ['crash'],
  );
});

test('a .conf file may end its lines with a lone CR', (t) => {
  const text = readFileSync(join(testcases, 'msgdropsinglefailure.conf'), 'utf8');
  t.deepEqual(parseClassic(text.replaceAll('\n', '\r'), 'a.conf'), parseClassic(text, 'a.conf'));
});
