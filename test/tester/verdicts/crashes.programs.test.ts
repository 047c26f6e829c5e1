/** The released keys in these tests are those that 0.5.0 prints. */
import { spawnSync } from 'node:child_process';
import type { ExecutionContext } from 'ava';
import { APPLICATION_FILE } from '../../../src/base/os/home.ts';
import { needs } from '../../needs.ts';
import { createFiles } from '../services/native/files/run-command.ts';
import { TRACER } from '../tracer.ts';

const { test } = needs(TRACER);
const panic = (message: string) =>
  `printf "thread 'main' panicked at db.rs:7:1:\\n${message}\\n" >&2; exit 101`;
const keyOf = (message: string) => `protocol: exit status 101 (db): panicked at db.rs:7: ${message}`;

function search(
  t: ExecutionContext,
  command: string,
  script: string,
  accepted: string,
  db = 'command: sh db.sh',
) {
  const cwd = createFiles(t, {
    'db.sh': script,
    'db.js': script,
    'run.yaml': `services: { db: { ${db} } }\nend: 3000`,
    'orrery-accepted.txt': accepted,
  });
  const words = [APPLICATION_FILE, ...command.split(' '), 'run.yaml', '--workers', '1', '--json'];
  const { stdout, stderr } = spawnSync(process.execPath, words, { cwd, encoding: 'utf8' });
  const { findings, testcases } = JSON.parse(stdout);
  const failures: { failure: string; isAccepted?: boolean }[] = findings ?? testcases[0].groups;
  return {
    stderr,
    accepted: Object.fromEntries(failures.map(({ failure, isAccepted = false }) => [failure, isAccepted])),
  };
}

const EITHER = `if [ $(($(od -An -N1 -tu1 /dev/urandom) % 2)) = 0 ]; then ${panic('no entry 5 in the log')}; else ${panic('no entry')}; fi`;

test('a key accepts one panic of a service, and not another whose message is shorter', (t) => {
  const key = keyOf('no entry # in the log');
  const script = `yes INFO started | head -n 50 >&2; sleep 1; ${EITHER}`;
  t.deepEqual(search(t, 'sweep --seeds 8', script, key).accepted, {
    [key]: true,
    [keyOf('no entry')]: false,
  });
});

test('explore accepts the key of a sweep, and its own released key', (t) => {
  for (const [line, isAccepted] of [
    [keyOf('no term'), true],
    [keyOf('no log'), false],
    ['protocol-41d08009', true],
  ] as const)
    t.deepEqual(search(t, 'explore', panic('no term'), line).accepted, { [keyOf('no term')]: isAccepted });
});

test('a released key that accepts several causes does so with a warning', (t) => {
  const released = 'protocol: db# at # ms: it ended: exit status #';
  const { accepted, stderr } = search(
    t,
    'sweep --seeds 8',
    `sleep 1; ${EITHER.replaceAll('>&2', '')}`,
    released,
  );
  t.deepEqual(Object.values(accepted), [true, true]);
  t.regex(stderr, /accepts 2 different failures.*\n {2}protocol: exit status 101 \(db\)/);
});

test('the keys of 0.5.0 and 0.6.0 accept an error that has colours', (t) => {
  const script = String.raw`setTimeout(() => { throw new Error('\x1b[31mboom\x1b[0m now') }, 9)`;
  for (const line of [
    'protocol: db# at # ms: \x1b[#mboom\x1b[#m now (db.js:#:#)',
    'protocol: db:  [# [# now (db.js:1)',
  ])
    t.deepEqual(search(t, 'sweep --seeds 1', script, line, 'file: db.js').accepted, {
      'protocol: db: boom now (db.js:1)': true,
    });
});

test('the keys of 0.7.0 accept a complaint before a usage text, and a signal that now has its name', (t) => {
  const usage = String.raw`printf 'no such option\nUsage: db\nExample:\n  db -f\n' >&2; exit 1`;
  for (const [script, released, key] of [
    [usage, 'protocol: exit status 1 (db): Example:', 'protocol: exit status 1 (db): no such option'],
    ['kill -ABRT $$', 'protocol: signal 6 (db)', 'protocol: signal 6, SIGABRT (db)'],
  ])
    t.deepEqual(search(t, 'sweep --seeds 1', script, released).accepted, { [key]: true });
});
