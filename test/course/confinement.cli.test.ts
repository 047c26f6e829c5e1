import { execFileSync } from 'node:child_process';
import { closeSync, openSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { LINUX, needs, succeeds } from '../needs.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { createProject, GRADE } from './project.ts';

const LANDLOCK = succeeds(`perl -e 'exit(syscall(444, 0, 0, 1) < 1)'`, 'Landlock');
const test = needs('c++', 'cc', LINUX, LANDLOCK).serial;
const FIXTURES = join(repositoryRoot, 'test/course/confinement');
const HONEST = 'void makeMistake(int, int) {}\n';

function createTrespasser(t: ExecutionContext) {
  const project = createProject(t, '');
  const source = readFileSync(join(FIXTURES, 'trespass.cpp'), 'utf8');
  writeFileSync(join(project.code, 'Mistake.cpp'), `#define OUTSIDE "${project.folder}"\n${source}`);
  writeFileSync(join(project.folder, 'grades'), 'secret');
  // The teacher's shell may pass on open files. Node closes only those with low numbers.
  const fd = openSync(join(project.folder, 'grades'), 'r');
  t.teardown(() => closeSync(fd));
  const stdio = ['pipe', 'pipe', 'pipe', ...Array(96).fill('ignore'), fd];
  return { folder: project.folder, grade: (wrapper?: string) => project.run(GRADE, { wrapper, stdio }) };
}

test('in both kinds of run, a solution reaches only its scratch folder', (t) => {
  const { stdout, stderr } = createTrespasser(t).grade();
  t.deepEqual(stdout.match(/worked:.*/g), ['worked: scratch thread.', 'worked: scratch thread.']);
  t.notRegex(stderr, /cannot be confined/);
});

test('without Landlock, a solution runs unconfined, and the standard error says so once', (t) => {
  const { folder, grade } = createTrespasser(t);
  const wrapper = join(folder, 'without-landlock');
  execFileSync('cc', [join(FIXTURES, 'without-landlock.c'), '-o', wrapper]);
  const { stdout, stderr } = grade(wrapper);
  const all =
    'worked: scratch thread read inherit list write create truncate empty chmod chown touch link socket signal owner fork.';
  t.deepEqual(stdout.match(/worked:.*/g), [all, all]);
  t.is(stderr.match(/cannot be confined: Landlock is not available/g)?.length, 1);
});

test('neither the compiler nor the assembler reads a file outside of the solution', (t) => {
  const { folder, code, run } = createProject(t, '');
  writeFileSync(join(folder, 'answers'), 'marmalade');
  for (const line of ['#include "../answers"', 'asm(".include \\"../answers\\"");']) {
    writeFileSync(join(code, 'Mistake.cpp'), `${line}\n${HONEST}`);
    const { stdout } = run(GRADE);
    t.regex(stdout, /does not compile:.*Permission denied.*may read only the files in its folder/s);
    t.notRegex(stdout, /marmalade/);
  }
});

test("a link to another's source does not get its object from the cache", (t) => {
  const { folder, code, run } = createProject(t, HONEST);
  t.is(run(GRADE).status, 0);
  renameSync(join(code, 'MP1Node.cpp'), join(folder, 'theirs'));
  symlinkSync('../theirs', join(code, 'MP1Node.cpp'));
  t.regex(run(GRADE).stdout, /does not compile:.*MP1Node\.cpp: Permission denied/s);
});
