/** Debian's packages `patroni`, `python3-etcd` and `go-dqlite` form clusters, replace a lost leader, and repeat from a seed. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runApplication, temporaryFolder } from '../../../../cli/application.ts';
import { needs, succeeds } from '../../../../needs.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { TRACER } from '../../../tracer.ts';

const CLUSTERS = [
  ['dqlite', ['dqlite-demo'], 'before during last'],
  [
    'patroni',
    ['patroni', 'etcd', 'postgres', succeeds('/usr/bin/python3 -c "import etcd"')],
    'before during',
  ],
] as const;

for (const [name, programs, kept] of CLUSTERS)
  needs(TRACER, ...programs).serial(`${name} replaces its leader, keeps its writes, and repeats`, (t) => {
    const [first, second] = [temporaryFolder(t), temporaryFolder(t)].map((folder): string => {
      const file = join(repositoryRoot, 'test/tester/services/native/clusters', `${name}.yaml`);
      const { status, stdout, stderr } = runApplication([file], folder);
      const read = (saved: string): string => readFileSync(join(folder, 'out', name, '1', saved), 'utf8');
      t.is(status, 0, stdout + stderr);
      t.deepEqual(read('client1.log').match(/(?<=\| ).*/g), [
        'without db1: before during',
        `at db1: ${kept}`,
      ]);
      return JSON.parse(read('result.json')).digest;
    });
    t.log(first);
    t.truthy(first);
    t.is(second, first);
  });
