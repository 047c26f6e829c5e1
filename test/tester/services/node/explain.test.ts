import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { run } from '../../../../src/entries/library.ts';
import { chooseRowToExplain, recordRun } from '../../../../src/runner/explain/recording.ts';
import { explainFailure } from '../../../../src/runner/explain/story.ts';
import { needs, REDIS } from '../../../needs.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { TRACER } from '../../tracer.ts';
import { loadPrograms } from './run-programs.ts';

/** Remembers in Redis how often it was asked, and claims that Redis does so, too. */
const SHOP = `import http from 'node:http';
import { connect } from 'node:net';
import { always } from 'orrery-sim';
let asked = 0;
http.createServer((request, response) => {
  asked += 1;
  const redis = connect(6379, 'redis', () => redis.write('INCR visits\\r\\n'));
  redis.on('data', (reply) => {
    always('no visit is lost', \`\${reply}\`.trim() === ':' + asked);
    response.end();
    redis.end();
  });
}).listen(80);`;
const CLIENT = `await fetch('http://shop/');
await new Promise((resolve) => setTimeout(resolve, 1000));
await fetch('http://shop/');`;

needs(TRACER, REDIS).test(
  'the story of a claim tells what Redis was asked, and which other hosts crashed before',
  async (t) => {
    const services = {
      shop: { file: 'shop.mjs' },
      client: { file: 'client.mjs', start: 100 },
      redis: { use: 'redis' },
    };
    const faults = [
      { at: 500, crash: 'redis1' },
      { at: 600, restart: 'redis1' },
    ];
    const scenario = loadPrograms(t, { shop: SHOP, client: CLIENT }, { services, faults, end: 3000 });
    const lines = await runInMacrotask(() => {
      const recording = recordRun(scenario);
      const row = must(chooseRowToExplain(recording.judged), 'a broken row');
      const story = explainFailure(recording, row, must(row.witness, 'a witness'));
      return story.lines.map(({ tick, text }) => `${tick < 500 ? 'before' : 'after'}: ${text}`);
    });
    const told = lines.filter((line) => /INCR|redis1 (crashes|starts)/.test(line));
    t.deepEqual(told, [
      'before: GET / (client1): to redis1: INCR visits → :1 (shop.mjs:7)',
      'after: redis1 crashes',
      'after: redis1 starts',
      'after: GET / (client1): to redis1: INCR visits → :1 (shop.mjs:7)',
    ]);
  },
);

needs(TRACER, REDIS).test(
  'a message has the requests that a failure needs, and what their senders asked of Redis',
  async (t) => {
    const folder = `${repositoryRoot}/testcases/services`;
    const services = { counter: { file: 'counter.js', port: 8080 }, redis: { use: 'redis' } } as const;
    const clients = { worker: { file: 'worker.js', hosts: 3 } };
    const network = { latency: { min: 1, max: 9 } };
    const result = await run(
      { title: 'A lock expires', services, clients, network, end: 5000 },
      { folder, seed: 19 },
    );
    const told = result.explain();
    t.false(result.passed);
    t.regex(told, / SET lock worker1 PX 100 NX {3}worker\.js:8\n/);
    t.regex(told, /PUT \/ \(worker2\).*PUT \/ \(worker1\)/s);
    t.notRegex(told, /worker\d waits \(/);
  },
);

/** What a program does → where its error is. */
const MISTAKES: readonly (readonly [string, string, RegExp])[] = [
  [
    'a function that waits',
    "await fetch('http://nobody/');",
    /^one1 at 0 ms: fetch failed \(one\.mjs:2:1\)\n {2}caused by: getaddrinfo ENOTFOUND nobody\n {2}on the connection to nobody:80, opened at one\.mjs:2$/,
  ],
  ['what it throws itself', "await null; throw new Error('no');", /^one1 at 0 ms: no \(one\.mjs:2:19\)$/],
];

for (const [what, text, message] of MISTAKES)
  test(`an error at the top of a file is told with its line: ${what}`, async (t) => {
    const one = `await null;\n${text}\nconsole.log('more');\n`;
    const scenario = loadPrograms(t, { one });
    await t.throwsAsync(
      runInMacrotask(() => recordRun(scenario)),
      { message },
    );
  });

test('a step at the top of a file is told with its own line, and not with the last one', async (t) => {
  const one = `import { always } from 'orrery-sim';
always('one is two', false);
await null;
console.log('more');`;
  const { judged } = await runInMacrotask(() => recordRun(loadPrograms(t, { one })));
  t.is(judged.rows[0]?.seen, 'one is two: the condition is false (one.mjs:2:1)');
});
