import { spawnSync } from 'node:child_process';
import { APPLICATION_FILE } from '../../../../../src/base/os/home.ts';
import { createFiles } from '../files/run-command.ts';
import { traced } from './traced.ts';

traced(
  'a program reads its files where /sys is a plain folder',
  'unshare -rm mount -t tmpfs none /sys',
  (t) => {
    const cwd = createFiles(t, {
      'status.txt': 'ready',
      'run.yaml': 'services: {}\nclients: { user: { command: grep -q ready status.txt } }',
    });
    const script = 'mkdir empty && mount --bind empty /sys && exec "$@"';
    const words = ['-rm', 'sh', '-c', script, '-', process.execPath, APPLICATION_FILE, 'run.yaml'];
    const { status, stdout } = spawnSync('unshare', words, { cwd, encoding: 'utf8' });
    t.is(status, 0, stdout);
  },
);
