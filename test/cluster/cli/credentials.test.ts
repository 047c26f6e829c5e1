import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { runApplication, temporaryFolder } from '../../cli/application.ts';

test('the report of an internal error holds no token, and an address with a password is refused without printing it', (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(
    join(folder, 'plant.cjs'),
    "require('node:fs').readdirSync = () => { throw new RangeError('planted'); };",
  );
  const environment = { NODE_OPTIONS: `--require "${join(folder, 'plant.cjs')}"` };
  // This command only reads a folder, and needs no node.
  const args = ['snapshot', 'file', '--data', '.', '--token', '9041'];
  const { status, stderr } = runApplication(args, folder, environment);
  t.is(status, 70, stderr);
  t.regex(stderr, /reproduce: .* snapshot file --data \. --token '\*\*\*'\n$/);
  const at = runApplication(['get', 'k', '--at', 'u:9041@127.0.0.1:1'], folder);
  t.is(at.status, 64);
  t.notRegex(at.stderr, /9041/);
});
