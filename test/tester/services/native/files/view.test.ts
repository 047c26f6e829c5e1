import { execFileSync } from 'node:child_process';
import { chmodSync, linkSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { runProject } from '../../hosting/run-project.ts';
import { traced } from '../tracer/traced.ts';
import { compileInto, createFiles, describeFiles, runIn } from './run-command.ts';

const shell = (script: string, fields: object = {}) => ({ app: { command: `sh -c '${script}'`, ...fields } });

traced(
  'file calls do the same in the view as on Linux, and change no real file',
  'cc --version',
  async (t) => {
    const folder = createFiles(t, {});
    compileInto(folder, 'file-calls');
    const run = (...args: string[]) =>
      execFileSync('./file-calls', args, { cwd: folder, encoding: 'utf8' }).trim().split('\n');
    const names = run();
    for (const name of names) {
      mkdirSync(join(folder, name, 'd'), { recursive: true });
      for (const file of ['a', 'd/b']) writeFileSync(join(folder, name, file), 'abc');
      symlinkSync('d', join(folder, name, 'l'));
    }
    const before = describeFiles(folder);
    const { lines } = await runIn(folder, { services: { app: { command: './file-calls run' } } });
    t.is(describeFiles(folder), before);
    t.is(lines.length, names.length);
    t.deepEqual(lines, run('run'));
  },
);

traced('a write reaches its own name of a file that has two, also after a read', 'sh -c true', async (t) => {
  const folder = createFiles(t, { a: 'old\n' });
  linkSync(join(folder, 'a'), join(folder, 'b'));
  const { lines } = await runIn(folder, {
    services: shell('read x <a; exec 3<>a 4<>b; echo new >&3; cat a'),
  });
  t.deepEqual(lines, ['new']);
});

traced(
  'a program that tries 26 ways to write outside of its host changes no real file',
  'cc --version',
  async (t) => {
    // Not below /tmp, which the host's own would hide.
    const target = mkdtempSync(join(repositoryRoot, 'dist/target-'));
    t.teardown(() => rmSync(target, { recursive: true }));
    writeFileSync(join(target, 'a'), 'abc');
    mkdirSync(join(target, 'd'));
    const folder = createFiles(t, { target });
    compileInto(folder, 'escape');
    const before = describeFiles(target);
    // If the checkout is below /tmp itself, naming the target makes it a private copy, and the calls succeed.
    const isCopied = /^\/(tmp|var\/tmp|home\/user)\//.test(target);
    const { lines } = await runIn(folder, {
      services: shell('./escape <target', { env: { TARGET: target } }),
    });
    t.is(describeFiles(target), before);
    t.is(lines.at(-1), 'tried 26');
    if (isCopied) return;
    t.deepEqual(
      lines.filter((line) => !/read-only|^is refused/.test(line)),
      ["setxattr was refused, although ext4 has it, so only the program's fallback is tested", 'tried 26'],
    );
    t.true(lines.some((line) => line.startsWith(`app1 could not write to ${target}/a,`)));
  },
);

traced(
  'each host has its own project, HOME and /tmp, and keeps them when its process is killed',
  'sh -c true',
  async (t) => {
    const folder = createFiles(t, { 'data/count': 'real\n' });
    const script =
      'for f in data/count ~/count /tmp/count; do echo $HOSTNAME >>$f; echo $(cat $f); done; sleep 9';
    const { lines } = await runIn(folder, {
      services: shell(script, { hosts: 2 }),
      faults: [{ at: 100, restart: 'app1' }],
    });
    t.deepEqual(lines, ['real app1', 'app1', 'app1', 'real app1 app1', 'app1 app1', 'app1 app1']);
  },
);

traced(
  'a command starts in the folder of the scenario or in cwd, and finds the project above it',
  'sh -c true',
  async (t) => {
    const folder = createFiles(t, {
      'package.json': 'top\n',
      'test/a': '',
      'api/start': '#!/bin/sh\necho $0 $1 $PWD',
    });
    const run = async (app: object) => (await runIn(join(folder, 'test'), { services: { app } })).lines;
    t.deepEqual(await run(shell('pwd; cat ../package.json').app), ['/srv/test', 'top']);
    t.deepEqual(await run({ command: './start start', cwd: '../api' }), ['/srv/api/start start /srv/api']);
    t.deepEqual(await run(shell(`echo new >${folder}/package.json; cat /srv/package.json`).app), ['new']);
    await t.throwsAsync(run({ command: 'pwd', cwd: 'none' }), { message: /cwd: there is no folder .*none/ });
  },
);

traced(
  'an argument finds a file above the scenario, also without a package.json',
  'sh -c true',
  async (t) => {
    const folder = createFiles(t, { 'test/a': '', 'start.sh': 'echo started' });
    t.deepEqual(
      (await runIn(join(folder, 'test'), { services: { app: { command: 'sh ../start.sh' } } })).lines,
      ['started'],
    );
  },
);

traced('the disk is another device than the files in memory', 'sh -c true', async (t) => {
  const services = shell('stat -c %d /srv /tmp /dev/shm /run');
  t.deepEqual((await runIn(createFiles(t, {}), { services })).lines, ['1', '1', '3', '3']);
});

traced('what prepare creates hides a real folder of that name', 'sh -c true', async (t) => {
  const folder = createFiles(t, { 'data/real': '', 'other/real': '' });
  const app = { prepare: "sh -c 'mkdir data && touch data/prepared'", command: 'find data other -type f' };
  t.deepEqual((await runIn(folder, { services: { app } })).lines, ['data/prepared', 'other/real']);
});

traced(
  'a run is the same in another folder, with files that were made in another order',
  'sh -c true',
  async (t) => {
    const files = Object.entries({
      a: '',
      b: '',
      c: '',
      d: '',
      show: '#!/bin/sh\necho $0; touch e; ls -Ulia --full-time; stat -f .; date +%N',
    });
    const services = { app: { command: './show' } };
    const run = (folder: string, entries: typeof files) => {
      const top = createFiles(
        t,
        Object.fromEntries(entries.map(([name, text]) => [`${folder}/${name}`, text])),
      );
      return runIn(join(top, folder), { services });
    };
    const first = await run('a', files);
    t.deepEqual(await run('a-longer-path', files.toReversed()), first);
    t.true(first.lines.some((line) => /user user +0 2020-01-01 00:00:00\.000\d+ \+0000 e$/.test(line)));
  },
);

traced('each host can lock its own copy of a folder of the project', 'flock -V', async (t) => {
  const services = shell('exec 9<data; flock -n 9 && echo locked; sleep 9', { hosts: 3 });
  const { printed } = await runIn(createFiles(t, { 'data/a': '' }), { services });
  t.is(printed.filter((line) => line.endsWith('locked')).length, 3);
});

traced('reading a file changes neither its status nor that of its folder', 'sh -c true', async (t) => {
  const folder = createFiles(t, { 'a.py': '', b: '' });
  chmodSync(join(folder, 'b'), 0o400);
  const show = 'echo $(stat -c "%i %a %y" . a.py b)';
  const { lines } = await runIn(folder, {
    services: shell(`sleep 0.1; touch c; ${show}; cat a.py b; ${show}`),
  });
  t.is(lines.length, 2);
  t.is(lines[0], lines[1]);
});

traced('a folder whose removal is lost comes back with its number and mode', 'sh -c true', async (t) => {
  const services = shell('[ -d d ] || mkdir -m 777 d; sync; stat -c "%i %a" d; rmdir d; sleep 9');
  const faults = [{ at: 100, until: 200, crash: 'app1', unsynced: 'lost' }];
  const { lines } = await runIn(createFiles(t, {}), { services, faults });
  t.is(lines.length, 2);
  t.is(lines[0], lines[1]);
});

traced('inode numbers do not show whether the machine has reused a real one', 'sh -c true', async (t) => {
  const script = 'echo $(stat -c %i /run /run/* /dev/shm); mkdir $(seq -f /tmp/%g 99); ls -i /tmp >/dev/null';
  const faults = [100, 300, 500].map((at) => ({ at, until: at + 50, crash: 'app1', unsynced: 'lost' }));
  const { lines } = await runIn(createFiles(t, {}), { services: shell(`${script}; sleep 9`), faults });
  t.deepEqual(lines, Array(4).fill(lines[0]));
});

traced('a reader and its duplicate see what their process writes to a late copy', 'sh -c true', async (t) => {
  const script = 'exec 3<vendor/a 4<&3; read a <&3; echo z >>vendor/a; read b <&4; read c <&3; echo $a$b$c';
  const { lines } = await runIn(createFiles(t, { 'vendor/a': 'x\ny\n' }), { services: shell(script) });
  t.deepEqual(lines, ['xyz']);
});

for (const [title, script, isDecided, ready] of [
  ['changed after it was read', 'cat vendor/a; echo >vendor/a', true],
  ['locked by a reader, shared', 'exec 3<vendor/a; flock -s 3', true],
  ['locked by a reader, exclusively', 'exec 3<vendor/a; flock 3', false],
  ['renamed and changed under a reader', 'exec 3<vendor/a; mv vendor/a b; echo >b', false],
  [
    'changed by another command under a reader',
    'exec 3<vendor/a; touch b; sleep 0.5; cat <&3',
    false,
    'cp b vendor/a',
  ],
] as const)
  traced(
    `a run is ${isDecided ? 'decided' : 'undecided'} if a dependency is ${title}`,
    'flock -V',
    async (t) => {
      const services = shell(`${script}; sleep 9`, ready && { ready: { command: ready } });
      const { judged, seen } = await runProject(t, JSON.stringify({ services, end: 1000 }), {
        'vendor/a': '',
      });
      t.is(
        judged.rows.find(({ checker }) => checker === 'fully-simulated')?.verdict,
        isDecided ? undefined : 'undecided',
      );
      t.is(seen.includes('/srv/vendor/a while it is open'), !isDecided);
    },
  );
