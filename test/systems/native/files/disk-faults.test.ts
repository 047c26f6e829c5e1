import { runProject, testTraced } from '../../services/run-project.ts';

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
