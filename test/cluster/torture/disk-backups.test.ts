import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'ava';
import { DiskBackups, planBackupTicks } from '../../../src/cluster/torture/disk-backups.ts';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';

test('disks are copied when a restart needs it: by the age of the copy before the host stopped, or before now', (t) => {
  const { acts } = readScenarioFile(
    `title: copies
cluster: { nodes: 3 }
faults:
  - { at: 1000, crash: n1, until: 1500, disk: { older: 300 } }
  - { at: 2000, crash: n2, until: 2500, disk: { copied: n3, older: 100 } }
  - { at: 50, crash: n3, until: 60, disk: { older: 300 } }
`,
    'copies.yaml',
  ).build(1);
  t.deepEqual(planBackupTicks(acts), [0, 700, 2_400]);
});

test('a disk is replaced by the copy closest to the requested time', (t) => {
  const home = mkdtempSync(join(tmpdir(), 'orrery-copies-'));
  t.teardown(() => rmSync(home, { recursive: true, force: true }));
  mkdirSync(join(home, 'n1'));
  const copies = new DiskBackups(home);
  for (const at of [100, 200, 300]) {
    writeFileSync(join(home, 'n1', 'data'), `as of ${at}`);
    copies.take(at, ['n1', 'n2']);
  }
  writeFileSync(join(home, 'n1', 'later'), 'lost again');
  t.true(copies.restore('n1', 210, 'n1'));
  t.is(readFileSync(join(home, 'n1', 'data'), 'utf8'), 'as of 200');
  t.false(existsSync(join(home, 'n1', 'later')));
  t.false(copies.restore('n2', 210, 'n2'), 'nothing was there to copy');
});
