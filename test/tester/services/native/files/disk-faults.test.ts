import { needs } from '../../../../needs.ts';
import { TRACER } from '../../../tracer.ts';
import { runProject, testTraced } from '../../hosting/run-project.ts';

const run = (t, script: string, faults: string) =>
  runProject(
    t,
    `services: { db: { command: sh start.sh, files: { settings: abc } } }\nfaults: [${faults}]\nend: 900`,
    {
      'start.sh': `${script}\nsleep 9`,
      original: 'x'.repeat(4 * 4096),
    },
  );

testTraced('rot flips one bit in its share of the blocks that a program has written', async (t) => {
  const script =
    '[ -f data ] || { cat original >data; sync; }; echo $(cmp -l original data | wc -l) $(cat settings)';
  const { log } = await run(
    t,
    script,
    '{ at: 100, disk: { host: db1, rot: 1/2 } }, { at: 200, crash: db1, until: 300 }',
  );
  t.deepEqual(
    log.filter((line) => line.endsWith('abc')),
    ['db1 prints 0 abc', 'db1 prints 2 abc'],
  );
  t.regex(log.join('\n'), /has a flipped bit in byte \d+ of \/srv\/data, and in 1 other block/);
});

testTraced('on a full disk a sync completes, and a file cannot grow', async (t) => {
  const script =
    'echo a >data; sleep 0.2; echo b 1<>data; sync data && echo synced; echo c >>data || echo refused';
  const { tickOf } = await run(t, script, '{ at: 100, disk: { host: db1, full: true }, until: 800 }');
  t.true(tickOf('db1 prints synced') < 300 && tickOf('db1 prints refused') < 300);
});

needs(TRACER, 'python3').serial('on a full disk a write fills the last block of its file', async (t) => {
  const script = `[ -f a ] && echo kept $(stat -c %s a b c) || python3 -uSc '
import os, time
a, b, c = [os.open(name, os.O_RDWR | os.O_CREAT | flag) for name, flag in zip("abc", [os.O_APPEND, os.O_DSYNC, 0])]
for file in a, b, c: os.write(file, bytes(4092)); os.fsync(file)
time.sleep(0.2)
for file, count in (a, os.write(a, b"123456")), (b, os.writev(b, [b"12", b"", b"345", b"6"])), (c, os.pwrite(c, b"123456", 4091)):
  print(count, os.lseek(file, 0, os.SEEK_CUR), os.pread(file, 9, 4092).decode())
try: os.write(a, b"56")
except OSError as error: print(error.strerror)'`;
  const faults =
    '{ at: 150, disk: { host: db1, full: true } }, { at: 500, crash: db1, unsynced: lost, until: 600 }';
  const { log } = await run(t, script, faults);
  t.deepEqual(
    log.flatMap((line) => /^db1 prints (.*)/.exec(line)?.[1] ?? []),
    ['4 4096 1234', '4 4096 1234', '5 4092 2345', 'No space left on device', 'kept 4092 4096 4092'],
  );
});

testTraced(
  'on a full disk holes and folders need space, and reserved ranges do not, also after a restart',
  async (t) => {
    const script = `put() { printf x | dd of=$1 bs=1 seek=$2 conv=notrunc 2>/dev/null && echo fits || echo fails; }
    if [ -f sparse ]; then
      echo $(put sparse 9000; put sparse 10; put reserved 9000; put ahead 0; put ahead 1; put freed 0; mkdir d 2>/dev/null || echo fails)
    else
      truncate -s 1M sparse; head -c 4096 /dev/zero 1<>sparse; fallocate -l 1M reserved
      touch ahead; fallocate -nl 1M ahead; fallocate -l 1M freed; truncate -s 0 freed; sync
    fi`;
    const { log } = await run(
      t,
      script,
      '{ at: 100, disk: { host: db1, full: true } }, { at: 200, crash: db1, until: 300 }',
    );
    t.deepEqual(
      log.filter((line) => line.includes('prints')),
      ['db1 prints fails fits fits fits fits fails fails'],
    );
  },
);

needs(TRACER, 'python3').serial(
  'a power failure with too much mapped data makes the run undecided',
  async (t) => {
    const script = `[ -f a ] || python3 -Sc '
import mmap, os
file = os.open("a", os.O_RDWR | os.O_CREAT)
for _ in range(257): os.write(file, b"x" * 2**20)
os.fsync(file); mmap.mmap(file, 0)'`;
    const { judged, seen } = await run(t, script, '{ at: 500, crash: db1, until: 600 }');
    t.is(judged.rows.find(({ checker }) => checker === 'fully-simulated')?.verdict, 'undecided');
    t.regex(seen, /a file with more than 256 MiB of data/);
  },
);

needs(TRACER, 'python3').serial('each refused feature of ext4 is named', async (t) => {
  const script = `python3 -uSc '
import ctypes, os
libc, long = ctypes.CDLL(None), ctypes.c_long
libc.open(b".", os.O_TMPFILE | os.O_RDWR, 0o600)
libc.renameat2(-100, b"original", -100, b"settings", 2)
libc.fallocate(os.open("original", os.O_RDWR), 3, long(0), long(4096))
libc.setxattr(b"original", b"user.a", b"b", long(1), 0)'`;
  t.regex(
    (await run(t, script, '')).log.join(),
    /O_TMPFILE was refused.*EXCHANGE was refused.*PUNCH_HOLE was refused.*setxattr was refused/,
  );
});
