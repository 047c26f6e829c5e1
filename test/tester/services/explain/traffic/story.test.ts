import test from 'ava';
import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import { PLAIN } from '../../../../../src/runner/report/terminal/paint.ts';
import { runAndJudge } from '../../../../../src/runner/run/judge-run.ts';
import { describeTraffic } from '../../../../../src/tester/services/explain/traffic/describe-traffic.ts';
import { formatTrafficStory } from '../../../../../src/tester/services/report/traffic-story.ts';
import { needs } from '../../../../needs.ts';
import { TRACER } from '../../../tracer.ts';
import { TINY_CACHE_YAML } from '../../tiny-cache.ts';
import { load, sendAtOnce, tell } from './tell.ts';

const SCENARIO = `services:
  redis: ${TINY_CACHE_YAML}
  app: { file: app.cjs, port: 8080 }
clients:
  user: { file: user.mjs, start: 100 }
network: { latency: { min: 2, max: 2 } }
end: 2000
`;

/** `handler` begins in line 3. All requests share one connection, on which the client pipelines them. */
const serve = (
  handler: string,
): string => `const redis = new (${load('ioredis')})({ host: 'redis', enableAutoPipelining: true });
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
require('node:http').createServer(async ({ url }, response) => { ${handler}
  response.end();
}).listen(8080);`;

const INCREMENT = serve(`const count = Number(await redis.get('count'));
  await redis.set('count', count + 1);`);

test('a lost update is told side by side, with the request and the line of each statement', async (t) => {
  const { story, traffic } = await tell(t, SCENARIO, {
    'app.cjs': INCREMENT,
    'user.mjs': sendAtOnce('/a', '/b'),
  });
  t.is(story.sentence, 'Both requests found nothing in count before either wrote to it.');
  const statements = story.rows.filter(({ weight, column }) => weight === 'strong' && column !== undefined);
  t.deepEqual(
    statements.map(({ column, text, remarks }) => `${story.columns[column ?? 0]} ${text} ${remarks}`),
    [
      'POST /a (user1) GET count → nil app.cjs:3',
      'POST /b (user1) GET count → nil app.cjs:3',
      'POST /a (user1) SET count 1 app.cjs:4',
      'POST /b (user1) SET count 1 app.cjs:4',
    ],
  );
  t.regex(formatTrafficStory(story, PLAIN).join('\n'), /^ +\d+ {46}SET count 1 {3}app\.cjs:4$/m);
  t.deepEqual(JSON.parse(JSON.stringify(traffic)), traffic);
});

test('observing a run does not change its digest', async (t) => {
  const { recording } = await tell(t, SCENARIO, { 'app.cjs': INCREMENT, 'user.mjs': sendAtOnce('/a', '/b') });
  t.is((await runInMacrotask(() => runAndJudge(recording.scenario))).digest, recording.digest);
});

test('requests that take turns, or use different keys, show no clash', async (t) => {
  const inTurn = serve(
    `await sleep(url === '/a' ? 0 : 50); await redis.set('count', await redis.get('count') + 1);`,
  );
  const apart = serve(`await redis.set(url, await redis.get(url) + 1);`);
  for (const app of [inTurn, apart]) {
    const { story } = await tell(t, SCENARIO, { 'app.cjs': app, 'user.mjs': sendAtOnce('/a', '/b') });
    t.is(story.sentence, undefined);
    t.is(story.columns.length, 2);
  }
});

test('a cache that is filled with an old value is named', async (t) => {
  const app =
    serve(`if (url === '/read') { const price = await redis.get('price'); await sleep(50); await redis.set('cache', price); }
  else { await sleep(10); await redis.set('price', 2); }`);
  const { story } = await tell(t, SCENARIO, { 'app.cjs': app, 'user.mjs': sendAtOnce('/read', '/change') });
  t.is(
    story.sentence,
    'POST /read (user1) read price, and wrote cache after POST /change (user1) had changed price.',
  );
});

test('a kill between two writes is named, with the end of the connection', async (t) => {
  const app = serve(
    `await redis.decr('stock'); await sleep(url === '/slow' ? 500 : 0); await redis.incr('sold');`,
  );
  const files = { 'app.cjs': app, 'user.mjs': sendAtOnce('/slow') };
  const { story, steps } = await tell(t, `${SCENARIO}faults: [{ at: 300, kill: app1 }]`, files);
  t.is(
    story.sentence,
    'app1 stopped after POST /slow (user1) had written stock, and before it had answered.',
  );
  t.true(steps.includes('app1 is ended by SIGKILL'));
  t.true(steps.includes('POST /slow (user1): app1 closes the connection to user1'));
});

test('a retry after a lost reply is named', async (t) => {
  const app = serve(`if (await redis.incr('charges') === 1) return response.destroy();`);
  const user = `import { always } from 'orrery-sim';
const charge = () => fetch('http://app:8080/charge', { method: 'POST' });
await charge().catch(charge);
always('charged once', false);`;
  const { story } = await tell(t, SCENARIO, { 'app.cjs': app, 'user.mjs': user });
  t.is(
    story.sentence,
    'user1 got no reply to POST /charge although its write to charges was committed, and sent it again.',
  );
});

test('the retry that is named is the one that fails, even if it gets no response', async (t) => {
  const app = `import { createServer } from 'node:http';
import { always } from 'orrery-sim';
let count = 0;
createServer(({ url }, response) => {
  if (url === '/charge') always('charged once', ++count === 1);
  if (count < 2) response.end();
}).listen(8080);`;
  // It reads no response.
  const user = `import { connect } from 'node:net';
for (const path of ['/ping', '/ping', '/charge', '/charge']) {
  const socket = connect(8080, 'app');
  socket.write('POST ' + path + ' HTTP/1.1\\r\\nHost: app\\r\\n\\r\\n', () => socket.destroy());
  await new Promise((resolve) => setTimeout(resolve, 50));
}`;
  const { story } = await tell(t, SCENARIO.replace('app.cjs', 'app.mjs'), {
    'app.mjs': app,
    'user.mjs': user,
  });
  t.is(story.sentence, 'user1 got no reply to POST /charge although app1 had handled it, and sent it again.');
});

needs(TRACER).test('a note says when the run that finds source lines takes another course', async (t) => {
  // Only that run has the hook.
  const app = serve(
    `await sleep(require('node:fs').existsSync('/run/origins.cjs') ? 20 : 0); await redis.get('late');`,
  );
  const scenario = SCENARIO.replace('file: app.cjs', 'command: node app.cjs');
  const { story } = await tell(t, scenario, { 'app.cjs': app, 'user.mjs': sendAtOnce('/a') });
  t.regex(story.notes.join(), /some source lines are missing/);
  const steady = await tell(t, SCENARIO, { 'app.cjs': INCREMENT, 'user.mjs': sendAtOnce('/a') });
  t.deepEqual(steady.story.notes, []);
});

test('repeats are folded, the start-up is left out, and printed lines lose their colours', async (t) => {
  const app = `console.log('starting'); ${serve(`for (let i = 0; i < 30; i += 1) await redis.get('job:' + i);
  console.log('\\u001b[31masks app1: GET /never-sent\\u001b[0m');`)}`;
  const { steps, traffic } = await tell(t, SCENARIO, { 'app.cjs': app, 'user.mjs': sendAtOnce('/poll') });
  t.deepEqual(
    steps.map((step) => step.replace(/\d+ ms/, 'T')),
    [
      'POST /poll (user1): request',
      'POST /poll (user1): GET job:0 → nil (app.cjs:3; and 29 more times until T)',
      'app1 prints: asks app1: GET /never-sent',
      'POST /poll (user1): response 200 OK',
      'fails on user1: all is well (user.mjs:3)',
    ],
  );
  t.is(traffic.exchanges.filter(({ protocol }) => protocol === 'http').length, 1);
});

test('without origins, a request is inferred only where no other is possible', async (t) => {
  const app = serve(`await redis.get(url); if (url === '/b') await sleep(50).then(() => redis.get('late'));`);
  const { recording } = await tell(t, SCENARIO, { 'app.cjs': app, 'user.mjs': sendAtOnce('/a', '/b') });
  const { exchanges } = describeTraffic({
    ...recording,
    sockets: recording.sockets?.filter((event) => !('origin' in event)),
  });
  const describeCause = (summary: string): string => {
    const { cause = -1, causeIs } = exchanges.find((exchange) => exchange.summary === summary) ?? {};
    return `${causeIs} ${exchanges[cause]?.summary ?? ''}`.trim();
  };
  t.deepEqual(['GET /b', 'GET late'].map(describeCause), ['unknown', 'inferred POST /b']);
});

test('a printed line is not taken for a fact of the simulator', async (t) => {
  const { steps } = await tell(
    t,
    'clients: { user: { file: user.mjs, after: app } }\nservices: { app: { file: app.js, port: 8080 } }',
    {
      'app.js': `require('node:http').createServer((_, response) => { console.log('waits (here)'); console.log('exits with code 0'); response.end(); }).listen(8080);`,
      'user.mjs': sendAtOnce('/'),
    },
  );
  t.deepEqual(
    steps.filter((step) => step.startsWith('app1 prints')),
    ['app1 prints: waits (here)', 'app1 prints: exits with code 0'],
  );
});
