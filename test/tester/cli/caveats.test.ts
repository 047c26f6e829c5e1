import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'ava';
import { runApplication } from '../../cli/application.ts';
import { IS_SOAK } from '../../soak.ts';
import { writeProject } from '../services/hosting/run-project.ts';
import { formatServer, PLAIN, REQUESTS } from '../services/transports/line-store.ts';

const SCENARIO = `services: { db: { file: store.js, port: 80 } }
workload: { tcp: { ${REQUESTS} } }
swarm: { rounds: 2, faults: [kill] }`;
/** Its first write after a restart is stored too, so it passes under both readings. */
const STORE = formatServer(
  PLAIN.replace("'OK", "(isRestarted && (values.first ??= value) === value ? '<kept>' : 'OK') + '"),
);

for (const [command, json, page] of [
  ['run --report', 'out/orrery/1/result.json', 'out/orrery/1/report.html'],
  ['sweep --seeds 2 --workers 1', 'out/sweep/orrery/summary.json'],
  ['explore --runs 6 --workers 1', 'out/explore/orrery.json'],
  [
    `grade --seeds 1 --workers 1 --no-coverage${IS_SOAK ? '' : ' --rows promised'}`,
    'out/grade/orrery/grade.json',
    'out/grade/orrery/index.html',
  ],
])
  test(`${command} lists a guessed response once, although it passes`, (t) => {
    const folder = dirname(writeProject(t, SCENARIO, { 'store.js': STORE }));
    const { status, stdout, stderr } = runApplication(
      command.split(' ').toSpliced(1, 0, 'orrery.yaml'),
      folder,
    );
    t.is(status, 0, stdout + stderr);
    t.is(stdout.match(/^ +responses:\n +- \{ to: put, body: "<kept>", means: ok \}$/gm)?.length, 1, stdout);
    t.regex(readFileSync(join(folder, json), 'utf8'), /"caveats": \[\s*\{\s*"kind": "guessed"/);
    if (page) t.regex(readFileSync(join(folder, page), 'utf8'), /guessed response, .* gets &\S+;kept/);
  });
