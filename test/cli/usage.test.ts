import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { repositoryRoot } from '../tidy/repository.ts';
import { filesIn, runApplication, runShell, temporaryFolder, testcases } from './application.ts';
import { follow } from './follow.ts';

for (const command of [[], ['run'], ['grade'], ['verify']]) {
  test(`the help of ${command.join() || 'the Application'} shows an example of it`, async (t) => {
    const folder = temporaryFolder(t);
    const { status, stderr } = await follow([...command, '--help'], folder);
    t.is(status, 0);
    t.is(stderr, '');
    // A long path to the program would be wrapped.
    const atRoot = await follow([...command, '--help'], repositoryRoot);
    const example =
      /(?:^Orrery is .*|\nExamples:)\n {2}\S+\/Application (\S+)/.exec(atRoot.stdout)?.[1] ?? '';
    t.true(command.length === 0 || command[0] === 'run' ? example.includes('/') : example === command[0]);
    t.deepEqual(filesIn(folder), {});
  });
}

test('help COMMAND prints the same as COMMAND --help', async (t) => {
  const folder = temporaryFolder(t);
  t.deepEqual(await follow(['help', 'sweep'], folder), await follow(['sweep', '--help'], folder));
});

test('help does not depend on the locale', async (t) => {
  const folder = temporaryFolder(t);
  const german = { LANG: 'de_DE.UTF-8', LC_ALL: 'de_DE.UTF-8', LANGUAGE: 'de' };
  t.deepEqual(runApplication(['--help'], folder, german), await follow(['--help'], folder));
});

test('a closed output changes neither exit status nor files', (t) => {
  const folder = temporaryFolder(t);
  const many = Array.from({ length: 3 }, () => join(testcases, 'read.conf')).join(' ');
  const output = runShell(`{ "$APPLICATION" ${many} 2>err; echo $? >status; } | head -n 1`, folder);
  t.is(output, 'read  quorum reads on 10 nodes, seed 1\n');
  const files = filesIn(folder);
  t.is(files['status'], '0\n');
  t.is(files['err'], '');
  t.true('out/read/1/result.json' in files);
});

if (existsSync('/dev/full')) {
  test('a full device is reported in one line', (t) => {
    const folder = temporaryFolder(t);
    runShell(`"$APPLICATION" ${join(testcases, 'create.conf')} 2>err >/dev/full; echo $? >status`, folder);
    const { err, status } = filesIn(folder);
    t.is(err, 'the standard output cannot be written: no space is left on the device\n');
    t.is(status, '3\n');
  });
}

test('a deleted working directory is reported in one line', (t) => {
  const folder = temporaryFolder(t);
  const command = `"$APPLICATION" ${join(testcases, 'create.conf')} 2>&1; echo $?`;
  const output = runShell(`mkdir gone; cd gone; rmdir ../gone; ${command}`, folder);
  t.regex(output, /(^|\n)the working directory no longer exists; change to another one\n3\n$/);
  t.notRegex(output, /bug in Orrery/);
});

test('flags and environment turn colour on and off', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'pair.conf'), 'MAX_NNB: 2\n');
  const args = ['pair.conf'];
  const colourful = (more: readonly string[], environment: Readonly<Record<string, string>>) =>
    follow([...args, ...more], folder, environment).then(({ stdout }) => stdout.includes('\u001b['));
  t.false(await colourful([], {}), 'a pipe is no terminal');
  t.true(await colourful([], { FORCE_COLOR: '1' }));
  t.true(await colourful(['--color'], {}));
  t.true(await colourful(['--color'], { NO_COLOR: '1' }));
  t.false(await colourful(['--no-color'], { FORCE_COLOR: '1' }));
  t.false(await colourful([], { FORCE_COLOR: '0' }));
  t.false(await colourful([], { NO_COLOR: '1' }));
});

test('paths alone, which skip the parser, do the same as the command run', async (t) => {
  const paths = [join(testcases, 'create.conf'), 'delete.conf'];
  const runInNewFolder = async (args: readonly string[]) => {
    const folder = temporaryFolder(t);
    return { ...(await follow(args, folder)), files: filesIn(folder) };
  };
  const result = await runInNewFolder(paths);
  t.is(result.status, 0);
  t.deepEqual(result, await runInNewFolder(['run', ...paths]));
});
