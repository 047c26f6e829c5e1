import { spawnSync } from 'node:child_process';
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sweep as sweepInLibrary } from '../../../../../src/entries/library.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { createFiles } from '../files/run-command.ts';
import { tracedSerially } from '../tracer/traced.ts';
import { compileStates, planStates } from './states.ts';

tracedSerially('a sweep tries snapshots unasked, and has the same digest without', 'cc --version', (t) => {
  const folder = compileStates(t);
  const { services } = planStates();
  // The note about the second service shows whether saving was tried.
  const watcher = planStates('fifo').services.app;
  const scenario = {
    services: { ...services, watcher },
    swarm: { faults: ['crash'] },
    heal: 200,
    converge: 200,
    end: 400,
  };
  writeFileSync(join(folder, 'run.json'), JSON.stringify(scenario));
  const sweep = (...flags: readonly string[]): { digest: string; stderr: string } => {
    const args = ['sweep', 'run.json', '--seeds', '3', '--workers', '1', '--json', ...flags];
    const { stdout, stderr } = spawnSync(join(repositoryRoot, 'Application'), args, {
      cwd: folder,
      encoding: 'utf8',
    });
    return { digest: /"digest": ?"(\w+)"/.exec(stdout)?.[1] ?? stderr, stderr };
  };
  const [usual, without] = [sweep(), sweep('--no-snapshot')];
  t.regex(usual.digest, /^[0-9a-f]{16}$/);
  t.is(usual.digest, without.digest);
  t.deepEqual(usual.stderr.match(/^note: .*/gm), [
    'note: every run starts watcher1 from scratch, without a snapshot: it has a named pipe open; configure it to do without that, or accept slower runs with --no-snapshot',
  ]);
  t.notRegex(without.stderr, /^note: /m);
});

tracedSerially('a file that Orrery has inherited does not reach its programs', 'sh -c :', (t) => {
  const user = { command: "sh -c 'test ! -e /proc/self/fd/40'" };
  const app = { command: "sh -c 'echo ready; sleep 9'", ready: { output: 'ready' } };
  const folder = createFiles(t, { 'run.json': JSON.stringify({ services: { app }, clients: { user } }) });
  const file = openSync(join(folder, 'lock'), 'w');
  t.teardown(() => closeSync(file));
  // Node closes only the descriptors up to 15, and those that follow them without a gap.
  const { status, stdout, stderr } = spawnSync(join(repositoryRoot, 'Application'), ['run', 'run.json'], {
    cwd: folder,
    encoding: 'utf8',
    stdio: [...Array.from({ length: 40 }, (_, fd) => (fd < 3 ? 'pipe' : 'ignore')), file],
  });
  t.is(status, 0, stdout);
  t.notRegex(stderr, /^note: /m);
});

tracedSerially("the library's sweep says once why a program has no snapshot", 'cc --version', async (t) => {
  const folder = compileStates(t);
  const scenario = { ...planStates('fifo'), clients: { user: { command: 'true' } } };
  writeFileSync(join(folder, 'run.json'), JSON.stringify(scenario));
  const written: string[] = [];
  const { write } = process.stderr;
  t.teardown(() => void Object.assign(process.stderr, { write }));
  process.stderr.write = (text) => written.push(String(text)) > 0;
  await sweepInLibrary('run.json', { folder, seeds: 4, workers: 2 });
  t.deepEqual(written, [
    'note: every run starts app1 from scratch, without a snapshot: it has a named pipe open; configure it to do without that, or accept slower runs with --no-snapshot\n',
  ]);
});
