/** What the report of `grade` says beside its table. */

import test from 'ava';
import { PLAIN } from '../../../../src/runner/report/terminal/paint.ts';
import { summarizeRow } from '../../../../src/tester/grade/report/grid.ts';
import { formatGradePage } from '../../../../src/tester/grade/report/page.ts';
import { formatGradeReport } from '../../../../src/tester/grade/report/terminal.ts';
import { formatGradeCsv, formatGradeMarkdown } from '../../../../src/tester/grade/report/text-files.ts';
import { failure, grade, LOST, STALE, TESTED } from './mock-grading.ts';

test("a store's texts stay text in Markdown and in a spreadsheet", async (t) => {
  const { report } = await grade({ kill: LOST });
  t.true(formatGradeMarkdown(report).includes(String.raw`\<b\>\|`));
  t.regex(formatGradeCsv(report), /\r\n'=a,failed,a host is killed,yes,failed,passed,unchecked,/);
});

test('the notes name a missing failover, both ends of a long cause, and the first of equal failures', async (t) => {
  const down = { failures: [{ ...failure('recovery'), cause: `first; ${'routine; '.repeat(99)}fatal` }] };
  const { report } = await grade({ kill: down, crash: down }, { baseline: { failover: 'none' } });
  t.regex(
    formatGradeReport(report, '', PLAIN).join('\n'),
    /killed; a host loses power\n.*first; .{200,400}fatal\n.*in the baseline, no write succeeded/s,
  );
});

test('a row in which nothing was checked is not summed up as yes', async (t) => {
  const table = await grade({ busy: { passed: [] } });
  t.deepEqual(
    [table.row.busy, table.row.kill].map((row) => summarizeRow(table, row).text),
    ['–', 'yes'],
  );
});

test('a seed that does not repeat gets a warning', async (t) => {
  let count = 0;
  const varying = {
    get digest() {
      return `${count++}`;
    },
  };
  t.regex((await grade({ 'no-fault': varying })).remarks.join(), /seed 1 gave two different runs/);
  t.deepEqual((await grade({ 'no-fault': { digest: 'a' } }, { options: { seedCount: 1 } })).remarks, [
    'deletes were not tested: the workload sends no delete',
  ]);
});

test('a pass counts the failures beside it, and names the lines that would promise them', async (t) => {
  const { report } = await grade({ skew: LOST, pause: STALE }, { swarm: 'faults: [pause]' });
  t.regex(
    formatGradeReport(report, '', PLAIN).join(' ').replaceAll(/ +/g, ' '),
    /2 failures break no promise; .* `faults: \[pause, skew\]` in swarm and `register: linearizable` in expect/,
  );
});

test('five causes fit 70 lines, and a lost disk is no cause if a kill does the same', async (t) => {
  const lose = (id) => {
    const diagnosis = {
      id,
      summary: id,
      steps: [...'abcde'],
      decisiveStep: 'word '.repeat(30),
      belongsTo: id === 'lost' && 'kill',
    };
    return [id, { failures: [{ ...LOST.failures[0], diagnosis }] }];
  };
  const { report } = await grade(
    Object.fromEntries(['pause', 'kill', 'crash', 'skew', 'full', 'lost'].map(lose)),
  );
  const lines = formatGradeReport(report, '', PLAIN);
  t.true(lines.length <= 70, `${lines.length}`);
  t.true(lines.includes('  (2) kill; seen in: a host is killed; a disk is lost'));
});

test('the notes say why no crash point was tried', async (t) => {
  t.regex(
    (await grade({}, { baseline: { writesFiles: false } })).remarks.join(),
    /no crash point was tried.*wrote no file/,
  );
  t.regex(
    (await grade({ 'kill-all': { crashPoints: [] } })).remarks.join(),
    /no crash point was tried.*no host has passed one/,
  );
});

test('a store that stays down gets one reason for its open cells, and the verdict only numbers its cause', async (t) => {
  const kill = {
    failures: [failure('recovery')],
    reasons: { 'acknowledged-writes': 'no host served', convergence: 'raise the timeout' },
    tested: { ...TESTED, writesReadBack: 0 },
  };
  const { report, row } = await grade({ kill });
  t.like(row.kill.cells.writes, { verdict: 'undecided', reason: 'no host served' });
  t.deepEqual(
    formatGradeReport(report, '', PLAIN).filter((line) => /^ {2}(\?|failed:)/.test(line)),
    [
      '  ? a host is killed: the store did not recover, and no write could be read back',
      '  failed: the store breaks a promise of its scenario; begin with (1)',
    ],
  );
});

test('causes are numbered from 1, beginning with the bugs, and cells show those numbers', async (t) => {
  const lose = (id) => ({ failures: [{ ...LOST.failures[0], command: id, diagnosis: { id, summary: id } }] });
  const table = await grade(
    { loss: lose('mild'), pause: lose('a'), kill: lose('a'), partition: lose('a'), 'kill-all': lose('b') },
    { swarm: 'faults: [pause, kill, partition]' },
  );
  t.deepEqual(
    table.failures.map(({ number, causeNumber }) => `${number}:${causeNumber}`).join(' '),
    '1:3 2:1 3:1 4:1 5:2',
  );
  t.deepEqual(table.row.kill.cells.writes.failures, [3]);
  const text = formatGradeReport(table.report, 'index.html', PLAIN, () => ['next step']).join('\n');
  t.regex(
    text,
    /a host is killed \* +NO \(1\).*\(1\) a; seen in: a host is paused; a host is killed; 1 more row/s,
  );
  t.regex(text, /page +index.html\nnext step$/);
  t.not(table.advice.length, 0);
  const page = formatGradePage(table.report, [], { script: '', hashOf: String });
  t.true(page.includes('<a href="#failure=3">NO (1)</a>'));
});

test('the page has the command of each run, also of one that has passed', async (t) => {
  const results = { pause: ({ seed }) => ({ command: `orrery run <${seed}>` }) };
  const { report } = await grade(results, { options: { seedCount: 2 } });
  t.regex(
    formatGradePage(report, [], { script: '', hashOf: String }),
    /<summary>a host is paused<\/summary><pre>orrery run &lt;1(>|&gt;)\norrery run &lt;2/,
  );
});

test('a service that never becomes ready is an obstacle, and still fails the grading', async (t) => {
  const unready = { ...failure('protocol'), diagnosis: { id: 'a', summary: 'not ready', isUnready: true } };
  const { report, verdict } = await grade({ 'no-fault': { failures: [unready], tested: undefined } });
  t.is(verdict, 'failed');
  t.true(formatGradeReport(report, '', PLAIN).includes('  Obstacles to the test:'));
});

test('states that differ after two actions are two causes, unless they also differ without one', async (t) => {
  const differ = (id, more) => ({
    failures: [{ ...failure('convergence'), diagnosis: { id, summary: id, ...more } }],
  });
  const results = {
    'action-a': differ('state:a', { belongsTo: 'state' }),
    'action-b': differ('state:b', { belongsTo: 'state' }),
    'own-rounds': differ('state:a,b', { belongsTo: 'state', parts: ['state:a', 'state:b'] }),
  };
  const list = async (more) =>
    (await grade({ ...results, ...more }, { service: 'hosts: 3, actions: { a: a, b: b }' })).failures.map(
      ({ causeNumber }) => causeNumber,
    );
  t.deepEqual(
    [await list({}), await list({ kill: differ('state') })],
    [
      [1, 2, 1],
      [1, 1, 1, 1],
    ],
  );
});
