import { execSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import type { CommandPlan, ProcessPlan } from '../../../../src/tester/plan/services.ts';
import { withEnvFiles } from '../../../../src/tester/services/load/env-files.ts';
import { temporaryFolder } from '../../../cli/application.ts';

function load(t: ExecutionContext, content: string | Buffer, fields: Partial<CommandPlan> = {}): ProcessPlan {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, '.env'), content);
  return withEnvFiles({ service: 'app', command: 'app', envFile: ['.env'], ...fields }, folder);
}

test('envFile reads UTF-8 and UTF-16, and ignores a comment in Latin-1', (t) => {
  const text = '\uFEFFA=ü\r\n';
  const latin1 = Buffer.concat([Buffer.from('# ü\n', 'latin1'), Buffer.from('A=ü')]);
  for (const content of [text, Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16(), latin1])
    t.deepEqual(load(t, content).env, { A: 'ü' });
  t.throws(() => load(t, Buffer.from('A=caf\u00e9', 'latin1')), { message: /\.env: not a text/ });
});

test('a reference gets a value of envFile, which stays one word of a command', (t) => {
  const plan = load(t, 'A="a; b"\nURL=x://$HOST/?pool=5&key=k%20', {
    command: `app \${envFile.A}`,
    env: { HOST: 'db', B: `\${envFile.URL}`, C: `\${envFile.URL:key}` },
    files: { a: `\${envFile.A}` },
  });
  t.like(plan, {
    command: "app 'a; b'",
    env: { B: 'x://db/?pool=5&key=k%20', C: 'k%20' },
    files: { a: 'a; b' },
  });
});

test('a reference without a value is refused', (t) => {
  t.throws(() => load(t, '', { env: { B: `\${envFile.A}` } }), {
    message: 'app: A is not set; add it to .env',
  });
});

test('a value in the quotes of a script stays text', (t) => {
  const { command = '' } = load(t, `A="x'; exit 7; '"`, { command: `sh -c "echo '\${envFile.A}'"` });
  t.is(`${execSync(command)}`, "x'; exit 7; '\n");
});
