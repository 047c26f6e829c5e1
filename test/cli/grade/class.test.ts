import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ExecutionContext } from 'ava';
import test from 'ava';
import { repositoryRoot } from '../../tidy/repository.ts';
import { temporaryFolder } from '../application.ts';
import { follow } from '../follow.ts';

const LOGS = join(repositoryRoot, 'test/cli/grade/logs');
const READ = readFileSync(join(LOGS, 'read-plain.log'), 'utf8');
const SINGLE = readFileSync(join(LOGS, 'first-record-without-address.log'), 'utf8');
const MULTI = readFileSync(join(LOGS, 'multifailure-time-with-blanks.log'), 'utf8');

function classOf(t: ExecutionContext, files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder(t);
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder, dirname(name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

test('grade --log finds all logs of a class, lists folders without one, and prints totals', async (t) => {
  const folder = classOf(t, {
    'ann/dbg.log': READ,
    'bob/DBG.LOG': READ.replace('coordinator: read success', 'x'),
    'cleo/dbg.txt': READ,
    'cleo/notes.txt': 'see above',
    'dora/main.cpp': '',
    '.git/x.log': 'no log of a student',
    '__MACOSX/ann/._dbg.log': '\0',
  });
  const { status, stdout } = await follow(['grade', '--log', '.', '--as', 'read'], folder);
  t.is(status, 0, stdout);
  t.is(
    stdout,
    [
      'the logs in .',
      '  ✓  ann/dbg.log   40/40',
      '  ✓  bob/DBG.LOG   40/40',
      '  ✓  cleo/dbg.txt  40/40',
      '  –  dora           0/40  no log',
      '',
      '  4 logs: 1 missing, 3 passed; 120 of 160 points',
      '',
    ].join('\n'),
  );
});

test('if names contain the testcases, each student gets one line with all of them', async (t) => {
  const folder = classOf(t, {
    'ann/read.log': READ,
    'ann/singlefailure.log': SINGLE,
    'bob/mp2/read/dbg.log': READ.replaceAll('server: read success', 'x'),
    'bob/dbg.log': READ,
    'cleo/read.log': READ,
    'cleo/old-read.log': READ,
    'cleo/singlefailure.log': SINGLE,
  });
  const args = ['grade', '--log', '.', '--nodes', '4'];
  const { status, stdout } = await follow(args, folder);
  t.is(status, 3, stdout);
  t.regex(stdout, /^the logs in \.\n +points +read +singlefailure\n/);
  t.regex(stdout, /\n {2}✓ {2}ann +70\/70 +40\/40 +30\/30\n/);
  t.regex(
    stdout,
    /\n {2}✗ {2}bob +\d+\/70 +\d+\/40 +0\/30 {2}read: 1 line says success instead of 3 or 4; no replica logs a result\n/,
  );
  t.regex(
    stdout,
    /\n {2}✗ {2}cleo +30\/30 {2}read: cleo\/old-read\.log and cleo\/read\.log: keep only one of these logs\n/,
  );
  t.regex(stdout, /\n {2}3 students: 1 unreadable, 1 failed, 1 passed; /);
  const json = JSON.parse((await follow([...args, '--json'], folder)).stdout) as object;
  t.like(json, { missing: [], logs: { 0: { log: 'ann/read.log', as: 'read', verdict: 'holds' } } });
});

test('students are found in the names of folders or files, however a class is sorted', async (t) => {
  for (const names of [
    ['ann/read.log', 'ann/mp1/singlefailure/dbg.log', 'bob/Read.txt', 'bob/dbg.log'],
    ['read/ann.log', 'singlefailure/ann.log', 'read/bob.log', 'bob/dbg.log'],
    ['ann-read.log', 'ann-singlefailure.log', 'read_bob.log', 'bob/dbg.log'],
  ]) {
    const files = names.map((name) => [name, name.includes('single') ? SINGLE : READ]);
    const { stdout } = await follow(
      ['grade', '--log', '.', '--nodes', '4'],
      classOf(t, Object.fromEntries(files)),
    );
    t.regex(stdout, /\n {2}✓ {2}ann +70\/70 +40\/40 +30\/30\n/);
    t.regex(
      stdout,
      /\n {2}– {2}bob +40\/70 +40\/40 +0\/30 {2}singlefailure: no log; bob\/dbg\.log is a log of read\n/,
    );
    t.regex(stdout, /\n {2}2 students: 1 missing, 1 passed; 110 of 140 points\n$/);
  }
});

test('files with the names of learning platforms are grouped by student', async (t) => {
  for (const [ann, bob, ...names] of [
    [
      'smithann_1234',
      'smithann_1299',
      'smithann_1234_99887_read.log',
      'smithann_1234_99890_singlefailure-1.log',
      'smithann_LATE_1299_99891_read-2.log',
      'smithann_LATE_1299_99892_dbg.log',
      'smithann_LATE_1299_99893_stats-1.log',
    ],
    [
      'anon_1x7Gh',
      'anon_zz9Qk',
      'anon_1x7Gh_99887_read.log',
      'anon_1x7Gh_99890_singlefailure.log',
      'LATE_anon_zz9Qk_99891_read.log',
      'LATE_anon_zz9Qk_99892_singlefailure.log',
    ],
    [
      'Ann Smith_12',
      'Bob Ray_13',
      'Ann Smith_12_assignsubmission_file_read.log',
      'Ann Smith_12_assignsubmission_file_singlefailure(1).log',
      'Bob Ray_13_assignsubmission_file_read.log',
      'Bob Ray_13_assignsubmission_file_singlefailure.log',
    ],
    [
      'asmith',
      'bray',
      'Create and read_asmith_attempt_2026-12-01-10-30-00_read.log',
      'Create and read_asmith_attempt_2026-12-01-10-30-00_singlefailure.log',
      'Create and read_bray_attempt_2026-12-01-10-31-00_read.log',
      'Create and read_bray_attempt_2026-12-01-10-32-00_singlefailure.log',
    ],
  ]) {
    const textOf = (name: string): string =>
      name.includes('stats') ? 'no records' : /single|dbg/.test(name) ? SINGLE : READ;
    const files = names.map((name) => [name, textOf(name)]);
    const folder = classOf(t, Object.fromEntries(files));
    const { stdout } = await follow(['grade', '--log', '.', '--nodes', '4', '--csv'], folder);
    t.is(
      stdout,
      [
        'student,points,of,verdict,read,singlefailure,remarks',
        `${ann},70,70,holds,40,30,`,
        `${bob},70,70,holds,40,30,`,
        '',
      ].join('\r\n'),
    );
  }
});

test('a log without a testcase in its name is split into runs, which are graded by their content', async (t) => {
  const folder = classOf(t, {
    'ann/read.log': READ,
    'ann/singlefailure.log': SINGLE,
    'ann/multifailure.log': MULTI,
    'bob/dbg.log': `${SINGLE}\n${READ}${MULTI}`,
    'cleo/dbg.log': READ.replaceAll('\n', '\r\n'),
    'cleo/old/dbg.txt': `${SINGLE}\r\n${MULTI}`,
    'dora.log': READ + READ,
  });
  const { stdout } = await follow(['grade', '--log', '.', '--nodes', '4'], folder);
  for (const student of ['ann', 'bob', 'cleo'])
    t.regex(stdout, new RegExp(`\n {2}✓ {2}${student} +100/100 +40/40 +30/30 +30/30\n`));
  t.regex(stdout, /\n {2}✗ {2}dora +0\/30 +0\/30 {2}read: 2 runs of read in dora\.log; keep one\n/);
});

test('runs in a joined log are separated even without a line end between them', async (t) => {
  const folder = classOf(t, {
    'ann/read.log': READ,
    'ann/multifailure.log': MULTI,
    'bob/dbg.log': ['', `${READ.trim().replace(/^131\n/, '')}`, MULTI.trim().replace(/^131\n/, '')].join(
      '131\n',
    ),
  });
  for (const strict of [[], ['--strict']]) {
    const { stdout } = await follow(['grade', '--log', '.', '--nodes', '4', ...strict], folder);
    t.regex(stdout, /\n {2}✓ {2}bob +70\/70 /);
  }
});

test('a run that may belong to several testcases is graded only if all of them give the same points', async (t) => {
  const lossy = SINGLE.replace(/^.*removed at time.*\n/m, '');
  const folder = classOf(t, {
    'ann/singlefailure.log': SINGLE,
    'ann/msgdropsinglefailure.log': SINGLE,
    'alike/dbg.log': `${SINGLE}\n${SINGLE}`,
    'differing/dbg.log': `${SINGLE}\n${lossy}`,
    'single/dbg.log': SINGLE,
    'started/dbg.log': ' 1.0.0.0:0 [0] APP\n',
    'garbage/dbg.log': 'hello\n',
    'text/singlefailure.txt': 'hello\n',
    'none/main.cpp': '',
  });
  const { status, stdout } = await follow(['grade', '--log', '.', '--nodes', '4'], folder);
  t.is(status, 3, stdout);
  t.regex(stdout, /\n {2}✓ {2}alike +60\/60 /);
  for (const student of ['differing', 'single'])
    t.regex(
      stdout,
      new RegExp(
        `\n {2}✗ {2}${student} {2,}a run in ${student}/dbg.log may be of singlefailure or msgdropsingle.*; name `,
      ),
    );
  t.regex(stdout, /\n {2}✗ {2}started {2,}the records in started\/dbg\.log show no testcase; name each log /);
  t.regex(stdout, /\n {2}✗ {2}garbage {2,}in garbage\/dbg\.log: not a dbg\.log; /);
  t.regex(stdout, /\n {2}✗ {2}text +0\/30 {2}singlefailure: not a dbg\.log; /);
  t.regex(stdout, /\n {2}– {2}none +0\/60 +0\/30 +0\/30 {2}no log\n/);
});

test('--csv prints a table in which no name becomes a formula', async (t) => {
  const folder = classOf(t, { '=cmd()/read.log': READ, 'Ann, "A"/read.log': 'hello\n' });
  const { stdout } = await follow(['grade', '--log', '.', '--csv'], folder);
  t.is(
    stdout,
    [
      'student,points,of,verdict,remarks',
      "'=cmd(),40,40,holds,",
      `"Ann, ""A""",,,unreadable,"not a dbg.log; allowed: lines like ' 1.0.0.0:0 [0] APP'"`,
      '',
    ].join('\r\n'),
  );
});

test('a remark on several testcases is printed once, without folders above that of the class', async (t) => {
  const folder = classOf(t, {
    'class/ann/read.log': 'hello\n',
    'class/ann/singlefailure.log': 'hello\n',
    'class/ann/update.log': READ,
    'class/bob/dbg.log': 'hello\n',
    'class/cleo/read.log': READ,
    'class/cleo/old/read.log': READ,
    'class/dora/main.cpp': '',
  });
  const { stdout } = await follow(['grade', '--log', join(folder, 'class'), '--csv'], folder);
  const none = "not a dbg.log; allowed: lines like ' 1.0.0.0:0 [0] APP'";
  const [, ann, ...others] = stdout.split('\r\n');
  t.regex(ann ?? '', /^ann,,,unreadable,,\d+,,"read, singlefailure: not a dbg\.log; [^;]*; update: /);
  t.deepEqual(others, [
    `bob,,,unreadable,,,,"in bob/dbg.log: ${none}"`,
    'cleo,,,unreadable,,0,0,"read: cleo/old/read.log and cleo/read.log: keep only one of these logs; update, singlefailure: no log"',
    'dora,0,110,missing,0,0,0,no log',
    '',
  ]);
  t.false(stdout.includes(folder));
});

test('a folder whose logs show no testcase needs --as', async (t) => {
  const folder = classOf(t, { 'ann/dbg.log': ' 1.0.0.0:0 [0] APP\n' });
  const { status, stderr } = await follow(['grade', '--log', '.'], folder);
  t.is(status, 64);
  t.regex(stderr, /^no log in \. is named after its testcase, as read\.log .*; --as chooses/);
});

test('logs of students earn all points, but may miss some with --strict', async (t) => {
  const folder = temporaryFolder(t);
  cpSync(LOGS, folder, { recursive: true });
  for (const [file, ...args] of [
    ['first-record-with-address.log', '--as', 'singlefailure', '--nodes', '4'],
    ['first-record-without-address.log', '--as', 'singlefailure', '--nodes', '4'],
    ['multifailure-time-with-blanks.log', '--nodes', '4'],
    ['multifailure-time-without-blanks.log', '--nodes', '4'],
    ['read-plain.log'],
    ['read-repair-logs-a-create.log', '--as', 'read'],
  ] as const) {
    const { status, stdout } = await follow(['grade', '--log', file, ...args], folder);
    t.is(status, 0, stdout);
    t.regex(stdout, /\n {2}passed: (30\/30|40\/40) points\n$/);
    const strict = await follow(['grade', '--log', file, ...args, '--strict'], folder);
    t.is(strict.status, file.includes('repair') ? 1 : 0, strict.stdout);
  }
});

test('a log is graded in any encoding, with any white space and with binary data between its lines', async (t) => {
  const folder = temporaryFolder(t);
  const accented = READ.replaceAll('keyA', 'clé');
  const forms: Readonly<Record<string, Uint8Array>> = {
    utf8: Buffer.from(accented),
    utf16: Buffer.from(`\uFEFF${accented.replaceAll('\n', '\r\n')}`, 'utf16le'),
    latin1: Buffer.from(accented, 'latin1'),
    'old Mac': Buffer.from(accented.replaceAll('\n', '\r')),
    'blanks of a web page': Buffer.from(accented.replaceAll(' ', '\u00a0')),
    'tabs for blanks': Buffer.from(accented.replaceAll(' ', '\t')),
    'no blank before the tick': Buffer.from(accented.replaceAll(' [', '[')),
    colours: Buffer.from(accented.replaceAll('success', '\u001b[32msuccess\u001b[0m')),
    garbage: Buffer.concat([Buffer.from(' 1.0.0.0:0 [0] \0\xff\n', 'latin1'), Buffer.from(accented)]),
  };
  for (const [name, bytes] of Object.entries(forms)) {
    writeFileSync(join(folder, 'read.log'), bytes);
    const { status, stdout } = await follow(['grade', '--log', 'read.log'], folder);
    t.is(status, 0, `${name}: ${stdout}`);
  }
  for (const blanks of ['\t', '  ', '']) {
    const text = SINGLE.replaceAll(' [', `${blanks}[`).replaceAll('] ', `]${blanks}`);
    writeFileSync(join(folder, 'singlefailure.log'), text);
    const { stdout } = await follow(['grade', '--log', 'singlefailure.log', '--nodes', '4'], folder);
    t.regex(stdout, /passed: 30\/30/, `“${blanks}”`);
  }
});
