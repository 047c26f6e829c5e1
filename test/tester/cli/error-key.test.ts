import test from 'ava';
import { runApplication } from '../../cli/application.ts';
import { writeProject } from '../../cli/project.ts';

test('a run that an error ends prints the key that a sweep gives it', (t) => {
  const folder = writeProject(t, {
    'crash.yaml': 'services: { db: { file: db.js } }\nend: 9\n',
    'db.js': "throw new Error('no entry 7');",
  });
  const key = 'protocol: db: no entry # (db.js:1)';
  t.true(runApplication(['crash.yaml'], folder).stdout.includes(`  key  ${key}\n`));
  t.true(runApplication(['sweep', 'crash.yaml', '--seeds', '1'], folder).stdout.includes(`${key};`));
});
