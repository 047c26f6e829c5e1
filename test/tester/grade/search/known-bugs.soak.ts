/** Grades stores whose bugs are known: the versions of the tutorial's store, and the Raft store without its syncs. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { runApplication, temporaryFolder } from '../../../cli/application.ts';
import { readPage } from '../../../docs/pages.ts';
import { compileRaft, writeRaftScenario } from '../../corpus/raft/raft-store.ts';

function grade(folder, ...args) {
  const [table] = JSON.parse(runApplication(['grade', ...args, '--json'], folder, {}, 900_000).stdout).stores;
  const listFailed = (column) =>
    table.rows.filter(({ cells }) => cells[column].verdict === 'failed').map(({ name }) => name);
  return { ...table, listFailed };
}

const listBlocks = (language) =>
  [...readPage('docs/guide/your-cluster.md').matchAll(/```(\w*)\n(.*?)```/gs)].flatMap(([, name, text]) =>
    name === language ? [text] : [],
  );

for (const seed of ['1', '2001', '3002'])
  test.serial(
    `from seed ${seed}, the first table shows each bug of the tutorial's store until it is fixed`,
    (t) => {
      const folder = temporaryFolder(t);
      writeFileSync(join(folder, 'store.mjs'), listBlocks('js')[0]);
      writeFileSync(
        join(folder, 'orrery.yaml'),
        listBlocks('yaml').find((text) => text.startsWith('# orrery.yaml')),
      );
      for (const [fixCount, input] of ['', ...listBlocks('diff')].entries()) {
        execFileSync('patch', [], { cwd: folder, input });
        const { listFailed, verdict } = grade(folder, 'orrery.yaml', '--from', seed, '--seeds', '1');
        t.true(listFailed('writes').includes('skew'));
        t.is(listFailed('writes').includes('crash-all'), fixCount < 1);
        t.is(listFailed('reads').includes('no-fault'), fixCount < 2);
        t.is(listFailed('agreement').includes('partition'), fixCount < 2);
        t.is(verdict, fixCount < 2 ? 'failed' : 'passed');
      }
    },
  );

for (const bug of ['deposed-leader-reads', 'stale-append-cuts-log', 'read-before-first-commit'] as const)
  test.serial(`the bug ${bug} does not hide missing syncs`, (t) => {
    const folder = temporaryFolder(t);
    compileRaft(folder, undefined, ['-Dfsync=isatty']);
    const { failures } = grade(folder, writeRaftScenario(folder, bug), '--seeds', '2');
    t.true(failures.some(({ cause }) => cause === 'not synced before a power failure'));
  });

for (const seed of ['1', '2001', '3002'])
  for (const bug of [
    undefined,
    'reply-by-index',
    'deposed-leader-reads',
    'read-before-first-commit',
    'longest-log-wins',
  ])
    test.serial(
      `from seed ${seed}, the first table ${bug ? `finds ${bug}` : 'passes the correct Raft store'}`,
      (t) => {
        const folder = temporaryFolder(t);
        const { verdict } = grade(folder, writeRaftScenario(folder, bug), '--from', seed, '--seeds', '1');
        t.is(verdict, bug ? 'failed' : 'passed');
      },
    );
