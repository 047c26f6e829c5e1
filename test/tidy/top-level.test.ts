import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { needs, succeeds } from '../needs.ts';
import { foldersIn, repositoryRoot } from './repository.ts';

const ALLOWED = new Set([
  'src',
  'testcases',
  'test',
  'docs',
  'docker',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'Makefile',
  'README.md',
  'LICENSE',
  'CHANGELOG.md',
]);

const CLONE = { name: 'a git clone', isMet: existsSync(join(repositoryRoot, '.git')) };

needs(succeeds('git --version', 'git'), CLONE).test(
  'the top level holds what it must and nothing more',
  (t) => {
    const tracked = execFileSync('git', ['-c', 'safe.directory=*', 'ls-files', '-z'], {
      cwd: repositoryRoot,
      encoding: 'utf8',
    });
    const entries = new Set(tracked.split('\0').flatMap((path) => path.split('/')[0] || []));
    t.true(entries.has('src'));
    t.deepEqual(
      [...entries].filter((entry) => !ALLOWED.has(entry) && !entry.startsWith('.')),
      [],
    );
  },
);

test('every top folder has its README', (t) => {
  t.deepEqual(
    foldersIn('src').filter((folder) => !existsSync(join(repositoryRoot, 'src', folder, 'README.md'))),
    [],
  );
});

needs(succeeds('git --version', 'git'), CLONE).test('no tracked file names a folder of its author', (t) => {
  // These stand for any user's folder, or are paths on a simulated or emulated machine.
  const placeholder = /^\/(home\/(me|user)|work\/orrery)$/;
  const pattern = '(^|[^[:alnum:]_./}-])/(home|Users|work)/[[:alnum:]_-]+';
  const found = execFileSync('git', ['-c', 'safe.directory=*', 'grep', '-IoE', pattern], {
    cwd: repositoryRoot,
    encoding: 'utf8',
  });
  t.deepEqual(
    found.split('\n').filter((line) => line && !placeholder.test(line.replace(/^.*?:[^/]?/, ''))),
    [],
  );
});

// npm puts a package there if another version has taken its place at the top, which tests and examples would then load.
test('no package is installed inside a workspace', (t) => {
  const { packages } = JSON.parse(readFileSync(join(repositoryRoot, 'package-lock.json'), 'utf8'));
  t.deepEqual(
    Object.keys(packages).filter((path) => /^src\/.*\/node_modules\//.test(path)),
    [],
  );
});
