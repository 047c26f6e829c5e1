import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runApplication } from '../../../cli/application.ts';
import { needs } from '../../../needs.ts';
import { TRACER } from '../../tracer.ts';
import { createFiles } from './files/run-command.ts';

const CLIENT = "clients: { user: { command: 'true', after: db } }";
const WORKLOAD = `workload: { http: { put: { path: '/{key}', body: '{value}' }, read: { path: '/{key}' } } }
swarm: { rounds: 1 }`;

for (const [failure, last, rest] of [
  ['exits', 'exit 1', CLIENT],
  ['never listens', 'sleep 1000', CLIENT],
  ['exits before a workload', 'exit 1', WORKLOAD],
])
  needs(TRACER, 'unshare').test(
    `a server that ${failure} leaves its log, and its refused call is named`,
    (t) => {
      const folder = createFiles(t, {
        script: `unshare -U true 2>/dev/null; seq 100; ${last}`,
        'run.yaml': `services: { db: { command: sh script, port: 80 } }\n${rest}`,
      });
      const { status, stdout, stderr } = runApplication(['run.yaml'], folder);
      t.is(status, 3);
      t.regex(stderr, /refused db1 the system call unshare \(EPERM\)/);
      const [, logs = ''] = /logs +(.*)/.exec(stdout) ?? [];
      t.regex(readFileSync(join(folder, logs, 'db1.log'), 'utf8'), /\| 1\n.*\| 100\n/s);
    },
  );

needs(TRACER).test('the next run removes the log of a failed start', (t) => {
  const folder = createFiles(t, { 'run.yaml': 'services: { db: { command: cat file } }\nend: 10' });
  const run = (): readonly string[] => {
    runApplication(['run.yaml'], folder);
    return readdirSync(join(folder, 'out/run/1/node-logs'));
  };
  t.deepEqual(run(), ['db1.log']);
  writeFileSync(join(folder, 'file'), '');
  t.deepEqual(run(), []);
});
