import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { APPLICATION_FILE } from '../../../../src/base/os/home.ts';
import { needs, succeeds } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';
import { createFiles } from './files/run-command.ts';

const withMounts = needs(TRACER, succeeds('unshare -rm mount -t tmpfs none /mnt', 'a mount namespace')).test;
const mountSmall = (limit: string) =>
  `mkdir small; TMPDIR=$PWD/small unshare -rm sh -c 'mount -t tmpfs -o ${limit} none small && exec "$@"' -`;

/** @param prefix goes before the command, and limits it */
function checkSweepStops(t: ExecutionContext, prefix: string, script: string, message: RegExp) {
  const cwd = createFiles(t, {
    'db.sh': script,
    'run.yaml': 'services: { db: { command: bash db.sh } }\nend: 3000',
  });
  const words = [process.execPath, APPLICATION_FILE, ...'sweep run.yaml --seeds 2 --workers 1'.split(' ')];
  const { status, stderr } = spawnSync('sh', ['-c', `${prefix} "$@"`, '-', ...words], {
    cwd,
    encoding: 'utf8',
  });
  t.regex(stderr, message);
  t.is(status, 2);
  t.notRegex(readFileSync(join(cwd, 'out/sweep/run/journal.ndjson'), 'utf8'), /"sum"/);
}

withMounts('a sweep stops without a verdict when a write fills the temporary folder', (t) => {
  checkSweepStops(
    t,
    mountSmall('size=1m'),
    'head -c 2000000 /dev/zero >data; rm data; exit 1',
    /no space left in \S+small/,
  );
});

withMounts('a sweep stops without a verdict when the temporary folder has no more inodes', (t) => {
  for (const count of [5, 200])
    checkSweepStops(
      t,
      mountSmall(`nr_inodes=${count}`),
      'set -e; for i in {1..300}; do : >$i; done',
      /no space left/,
    );
});

needs(TRACER).test('a sweep stops without a verdict when the machine allows too few descriptors', (t) => {
  checkSweepStops(
    t,
    'ulimit -n 200;',
    "perl -e 'open($all[$_], q(>), q(data)) or die for 1..300'",
    /run out of file descriptors/,
  );
});

needs(TRACER).test('a sweep stops without a verdict when a program dies of a limit on memory', (t) => {
  // Each thread of Node 26 reserves 512 MB for code, which counts against the limit.
  checkSweepStops(t, 'ulimit -d 3000000;', "perl -e '$size = 4e9; $all = q(x) x $size'", /run out of memory/);
});
