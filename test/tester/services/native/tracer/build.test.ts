import { spawnSync } from 'node:child_process';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { traced } from './traced.ts';

const CHECK = 'gcc -std=gnu17 -D_GNU_SOURCE -fsyntax-only -Wc11-c2x-compat';

traced('the tracer uses nothing of C23, which older compilers refuse', `${CHECK} -xc /dev/null`, (t) => {
  const command = `${CHECK} -I src/tester/services/native/tracer/$(uname -m) -DVDSO='""' src/tester/services/native/*/*.c`;
  const result = spawnSync(command, { shell: true, cwd: repositoryRoot, encoding: 'utf8' });
  t.like(result, { status: 0, stderr: '' });
});
