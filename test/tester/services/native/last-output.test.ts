/** What Orrery quotes of the output of a program that has failed. */
import { spawnSync } from 'node:child_process';
import type { ExecutionContext } from 'ava';
import { APPLICATION_FILE } from '../../../../src/base/os/home.ts';
import { needs } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';
import { createFiles } from './files/run-command.ts';

const { test } = needs(TRACER);
const SECRET = 'Xk9qPz7Lw2';
/** A color in the middle of the secret, a sequence that clears the screen, and a word that depends on the seed. */
const PRINT = `printf 'cannot bind: Xk9qP\\033[32mz7Lw2\\033[2J\\n'; head -c 99 /dev/urandom | base64 | tr -cd a-z; echo`;

function run(t: ExecutionContext, script: string, fields: string, ...words: string[]): string {
  const cwd = createFiles(t, {
    'app.sh': script,
    'run.yaml': `services: { app: { command: sh app.sh, env: { DB_PASSWORD: ${SECRET} }, ${fields} } }`,
  });
  const options = { cwd, encoding: 'utf8', timeout: 60_000 } as const;
  const { stdout, stderr } = spawnSync(process.execPath, [APPLICATION_FILE, ...words, 'run.yaml'], options);
  return stdout + stderr;
}

test('a program that exits without error output is quoted from its standard output, as plain text', (t) => {
  t.regex(
    run(t, `${PRINT}; exit 3`, ''),
    /exit status 3\nIt wrote last to its standard output:\ncannot bind: \*\*\*\n/,
  );
  t.notRegex(run(t, `${PRINT}; echo why >&2; exit 3`, '').replace(/^ +key .*/m, ''), /cannot bind/);
});

test('an error on standard output is the cause, without its secret and without other lines', (t) => {
  t.regex(
    run(t, `${PRINT}; exit 3`, '', 'sweep', '--seeds', '1..3', '--no-snapshot'),
    /exit status 3 \(app\): cannot bind: \*\*\* \[\w{8}\]; 3 seeds/,
  );
});

test('a program that does not become ready is quoted as plain text', (t) => {
  t.regex(
    run(t, `${PRINT}; sleep 9999`, 'ready: { output: listening }'),
    /Its last output:\n +cannot bind: \*\*\*\n/,
  );
});

test('the output of a failed client keeps its line breaks, but no escape sequence', (t) => {
  const cwd = createFiles(t, {
    'user.js': 'console.log("a\\nb\\x1b[2J"); process.exit(1);',
    'run.yaml':
      'services: { app: { command: sleep 99 } }\nclients: { user: { file: user.js } }\ntimeFrom: ready',
  });
  const { stdout } = spawnSync(process.execPath, [APPLICATION_FILE, 'run.yaml'], {
    cwd,
    encoding: 'utf8',
    timeout: 60_000,
  });
  t.regex(stdout, /user1: a\n +1000 ms {2}user1: b\n/);
});

test('without any error, the line that a program prints as it exits is the cause', (t) => {
  t.regex(
    run(t, 'echo lock file exists; exit 3', '', 'sweep', '--seeds', '1'),
    /\(app\): lock file exists; 1 seed/,
  );
});
