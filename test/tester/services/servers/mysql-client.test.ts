import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { getMysqlRecipe } from '../../../../src/tester/services/servers/mysql.ts';
import { temporaryFolder } from '../../../cli/application.ts';

test('MySQL caches its passwords also if the only client is that of MariaDB', (t) => {
  const [folder, path] = [temporaryFolder(t), process.env['PATH']];
  for (const name of ['mysqld', 'mariadb']) writeFileSync(join(folder, name), '', { mode: 0o755 });
  symlinkSync('mariadb', join(folder, 'mysql'));
  process.env['PATH'] = folder;
  try {
    const { command } = getMysqlRecipe({
      service: 'db',
      flavor: 'mysql',
      password: 'x',
      port: 3306,
      initKinds: [],
    });
    t.regex(command.join(' '), /mariadb --no-defaults --skip-ssl -h/);
  } finally {
    process.env['PATH'] = path;
  }
});
