import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { STANDARD_HEADERS } from '../../src/course/solution/standard-headers.ts';
import { ORRERY_CACHE, temporaryFolder } from '../cli/application.ts';
import { LINUX, needs } from '../needs.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { createProject, GRADE } from './project.ts';

const test = needs('c++', 'addr2line', LINUX).serial;
const HONEST = 'void makeMistake(int, int) {}\n';
const LACKS_RETURN = 'static bool note(int) {}\nvoid makeMistake(int node, int) { note(node); }\n';
/** Only a heap that reuses memory at once shows this mistake. */
const ERASED_ITERATOR = `#include <map>
void makeMistake(int, int tick) {
  if (tick != 50) return;
  std::map<int, int> votes{{1, 0}};
  auto erased = votes.begin();
  votes.erase(erased);
  votes[2] = 0;
  if (erased->first != 1) __builtin_trap();
}`;

test('a missing return costs no points, and is named also from the cache', (t) => {
  const { run } = createProject(t, LACKS_RETURN);
  for (const { stdout, stderr } of [run(GRADE), run(GRADE)]) {
    t.regex(stdout, /can end without its return, at Mistake\.cpp:1;.*passed: 30\/30/s);
    t.true(
      (stdout + stderr).includes(execFileSync('c++', ['--version'], { encoding: 'utf8' }).split('\n')[0]),
    );
  }
});

needs('clang++', LINUX).serial('a missing return does not trap under clang', (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'MP1Node.cpp'), LACKS_RETURN);
  writeFileSync(
    join(folder, 'Application.cpp'),
    '#include <stdio.h>\nvoid makeMistake(int, int);\nint main() { makeMistake(1, 1); puts("returned"); }',
  );
  const script = `import { buildSolution } from './src/course/solution/build.ts';
    process.stdout.write(buildSolution(process.argv[1], 'framework'));`;
  const program = execFileSync(process.execPath, ['--input-type=module', '-e', script, folder], {
    cwd: repositoryRoot,
    encoding: 'utf8',
    env: { PATH: process.env['PATH'], ORRERY_CACHE, CXX: 'clang++' },
  });
  t.is(execFileSync(program, { encoding: 'utf8' }), 'returned\n');
});

test('a solution may use uint32_t without its header, as older compilers have let it', (t) => {
  const { run } = createProject(t, `uint32_t plain;\nstd::uint32_t qualified;\n${HONEST}`);
  t.is(run(['singlefailure.conf', '--protocol', 'mp1']).status, 0);
});

test('a compiler without the headers of C++ is an error of usage, and gives no row', (t) => {
  const environment = { CXX: 'c++ -nostdinc++' };
  const { status, stdout, stderr } = createProject(t, HONEST).run([...GRADE, '--csv'], { environment });
  t.deepEqual([status, stdout], [64, '']);
  t.regex(stderr, /c\+\+ -nostdinc\+\+ cannot build a correct program/);
});

test('with precompiled headers, an edit is still compiled', (t) => {
  const includes = STANDARD_HEADERS.map((name) => `#include <${name}>\n`).join('');
  const { code, run } = createProject(
    t,
    '#include "all.h"\nvoid makeMistake(int, int) { assert(IS_RIGHT); }',
  );
  const statuses = ['true', 'false'].map((value) => {
    writeFileSync(join(code, 'all.h'), `${includes}#define IS_RIGHT ${value}\n`);
    return run(['singlefailure.conf', '--protocol', 'mp1']).status;
  });
  t.deepEqual(statuses, [0, 1]);
});

test('node files without the framework get the advice to add it', (t) => {
  const { code, run } = createProject(t, HONEST);
  for (const name of ['EmulNet.h', 'Log.h']) rmSync(join(code, name));
  const { stderr } = run(['singlefailure.conf', '--protocol', 'mp1']);
  t.regex(stderr, /mp1 lacks the framework's EmulNet\.h and Log\.h; .*--framework FOLDER/);
});

test('a test driver that ends the run early is named', (t) => {
  const { code, run } = createProject(t, HONEST);
  const driver = join(code, 'Application.cpp');
  writeFileSync(driver, readFileSync(driver, 'utf8').replace('now < 700', 'now < 110'));
  t.regex(
    run(GRADE).stdout,
    /framework:\n +the test driver Application\.cpp ends the run after 110 of 700 ticks/,
  );
});

test('a failure in the own framework names an erased iterator, keeps its log, and can be repeated', (t) => {
  const { run } = createProject(t, ERASED_ITERATOR);
  const { stdout } = run([...GRADE, '--from', '7']);
  t.regex(stdout, /a sanitizer finds an attempt to dereference a singular iterator .* at Mistake\.cpp:8\n/);
  t.notRegex(stdout, /test driver/);
  const [, log = '', words = ''] = /its log: (.*)\n +to repeat it: \S+ (.*)/.exec(stdout) ?? [];
  t.regex(readFileSync(log, 'utf8'), /Node 2\.0\.0\.0:0 joined/);
  t.is(run(words.split(' ')).stdout, stdout);
});

needs('c++', 'gdb', LINUX).serial(
  'the printed commands open both kinds of run in gdb, with variables',
  (t) => {
    const mistake =
      'void makeMistake(int, int tick) { int twice = 2 * tick; if (tick == 50) __builtin_trap(); }';
    const { run } = createProject(t, mistake);
    const commands = run(GRADE).stdout.match(/(?<=to debug it: \S+ ).*/g) ?? [];
    t.deepEqual(
      commands.map((words) => words.split(' ').at(-1)),
      ['network', 'framework'],
    );
    for (const words of commands)
      t.regex(
        run(words.split(' '), { input: 'run\ninfo locals\n' }).stdout,
        /(SIGILL|SIGTRAP).*twice = 100/s,
      );
  },
);

test('--debug refuses what it cannot open', (t) => {
  const { run } = createProject(t, HONEST);
  t.regex(run(['read.conf', '--debug', 'network']).stderr, /pass its folder with --protocol/);
  t.regex(run(['read.conf', '--protocol', 'mp1', '--debug', 'gdb']).stderr, /allowed: network or framework/);
});
