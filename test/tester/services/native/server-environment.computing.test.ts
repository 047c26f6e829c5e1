import { existsSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { serverEnvironment } from '../../../../src/tester/services/native/server-environment.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { CACHE, runInstalled } from '../../../cli/run-installed.ts';

test('a simulated server writes no cache, since its runs would depend on it', (t) => {
  const folder = temporaryFolder(t);
  const variables = Object.entries(serverEnvironment(1, {}, '/usr/bin:/bin'));
  runInstalled(folder, `export ${variables.map(([name, value]) => `${name}='${value}'`).join(' ')}`);
  t.false(existsSync(join(folder, CACHE)));
});
