/** Small clients with a bug each, which only faults of connections and processes, long ones, or stalls can show. */
import { join } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import type { Testcase } from '../../../../../src/runner/open/testcase.ts';
import { PLAIN } from '../../../../../src/runner/report/terminal/paint.ts';
import { judgeRun } from '../../../../../src/runner/run/judge-run.ts';
import { groupActs } from '../../../../../src/runner/shrink/act-groups.ts';
import { loadTestcase } from '../../../../../src/tester/load.ts';
import { formatLastTraffic } from '../../../../../src/tester/services/report/traffic-story.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { writeProject } from '../run-project.ts';

const loadCase = (name: string) =>
  loadTestcase(join(repositoryRoot, `test/tester/services/hosting/monitor/cases/${name}.yaml`));

async function findFailingSeed(testcase: Testcase): Promise<number | undefined> {
  for (let seed = 1; seed <= 20; seed += 1)
    if ((await runInMacrotask(() => judgeRun(testcase.build(seed)))).met === 'no') return seed;
  return undefined;
}

for (const name of ['reset', 'clean-close', 'outage'])
  test(`the default swarm finds the bug of ${name} within 20 seeds`, async (t) => {
    t.not(await findFailingSeed(loadCase(name)), undefined);
  });

test('a swarm of services has few faults, also hits clients, and never ends a client or a spared service', (t) => {
  const scenario = `services: { app: { file: a.js }, fake: { file: a.js, spared: true } }
clients: { client: { file: a.js } }\nswarm: true`;
  const testcase = loadTestcase(writeProject(t, scenario, { 'a.js': '' }));
  const hit = new Set<string>();
  for (let seed = 1; seed <= 300; seed += 1) {
    const acts = testcase.build(seed).acts.filter(({ number }) => number > 1000);
    t.true(new Set(groupActs({ acts }).map(([act]) => Math.floor((act?.number ?? 0) / 1000))).size <= 3);
    for (const act of acts)
      if ('hosts' in act && act.hosts.kind === 'numbers' && /crash|kill|signal|pause/.test(act.kind))
        hit.add(`${act.kind} ${act.hosts.numbers}`);
  }
  t.deepEqual([...hit].sort(), ['crash 1', 'kill 1', 'pause 1', 'pause 2', 'pause 3', 'signal 1']);
});

test('stalls show a race of two requests that are 10 ms apart, and can be turned off', async (t) => {
  const files = {
    'store.mjs': `import http from 'node:http';
let coins = 1;
http.createServer(({ method }, response) => response.end(\`\${method === 'GET' ? coins : (coins -= 1)}\`)).listen(80);`,
    'payer.mjs': `import { always } from 'orrery-sim';
const call = async (method) => (await fetch('http://store/', { method })).json();
const pay = async () => always('no debt', (await call('GET')) === 0 || (await call('POST')) >= 0);
pay();
setTimeout(pay, 10);`,
  };
  const scenario =
    'services: { store: { file: store.mjs, port: 80 } }\nclients: { payer: { file: payer.mjs, after: store } }';
  const find = (fields: string) =>
    findFailingSeed(loadTestcase(writeProject(t, `${scenario}\n${fields}`, files)));
  t.true(((await find('')) ?? 0) > 1);
  t.is(await find('network: { stalls: false }'), undefined);
});

test('an uncaught error names the rejection, the peer and the line that opened the connection', async (t) => {
  await t.throwsAsync(
    runInMacrotask(() => judgeRun(loadCase('bare-error').build(1))),
    {
      message:
        /ECONNRESET\n {2}a rejected promise that nobody handles\n.*\(server1\), opened at bare-error.js:\d+$/,
    },
  );
});

test('a story names the calls that got no reply, and the reset of their connection', async (t) => {
  const story = await runInMacrotask(() => formatLastTraffic(loadCase('hang').build(1), PLAIN));
  t.regex(
    story.join('\n'),
    /to server1: \?+ +hang.js:\d+ +never arrived.*gets ECONNRESET on the connection/s,
  );
});
