import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { InstalledPackage, NPM_ENVIRONMENT } from './installed.ts';

test('the package installs beside ioredis 5, and --queue gets its own version by the command that it prints', (t) => {
  const installed = new InstalledPackage({ ioredis: '^5' });
  t.teardown(() => installed.remove());
  const startWorker = (): string => installed.run(['worker', '--queue', 'redis://127.0.0.1:1']).stderr;
  const message = startWorker();
  t.regex(message, /--queue needs ioredis 6\.0\.0 to 6\.x \(found 5\./);
  const [command] = /npm install .*/.exec(message) ?? [];
  execSync(`${command} --no-audit --no-fund --silent`, { cwd: installed.folder, env: NPM_ENVIRONMENT });
  t.regex(startWorker(), /cannot connect to Redis/);
  t.regex(
    readFileSync(join(installed.folder, 'node_modules/ioredis/package.json'), 'utf8'),
    /"version": "5\./,
  );
});
