import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { repositoryRoot } from '../tidy/repository.ts';

const PAGE = '[Itself](README.md) and [the script](src/api/pack/pack.sh)';

test('an installation from Git has no link to the source, and a checkout keeps its pages', (t) => {
  const project = mkdtempSync(join(tmpdir(), 'orrery-prepare-'));
  t.teardown(() => rmSync(project, { recursive: true }));
  const checkout = join(project, 'checkout');
  const run = (cwd, command) => execFileSync('sh', ['-c', command], { cwd, stdio: 'pipe' });
  const { name, version, files, scripts } = JSON.parse(
    readFileSync(join(repositoryRoot, 'package.json'), 'utf8'),
  );
  cpSync(join(repositoryRoot, 'src/api/pack'), join(checkout, 'src/api/pack'), { recursive: true });
  writeFileSync(join(checkout, 'package.json'), JSON.stringify({ name, version, files, scripts }));
  writeFileSync(join(checkout, 'Makefile'), 'package:\n');
  writeFileSync(join(checkout, 'README.md'), PAGE);
  writeFileSync(join(project, 'package.json'), '{}');
  run(checkout, 'git init && git add . && git -c user.name=test -c user.email= commit --no-gpg-sign -m test');

  run(project, 'npm install --offline --no-audit --cache "$PWD/cache" "git+file://$PWD/checkout"');
  t.is(
    readFileSync(join(project, 'node_modules', name, 'README.md'), 'utf8'),
    '[Itself](README.md) and the script (`src/api/pack/pack.sh` in the repository)',
  );
  run(checkout, scripts.prepare);
  t.is(readFileSync(join(checkout, 'README.md'), 'utf8'), PAGE);
});
