import { spawnSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { APPLICATION_FILE } from '../../../src/base/os/home.ts';
import { needs, REDIS } from '../../needs.ts';
import { writeProject } from '../services/hosting/run-project.ts';
import { testWith } from '../services/servers/installed.ts';
import { TRACER } from '../tracer.ts';
import { raceCounter } from './counter.ts';

const { serial } = needs(TRACER, REDIS);

serial('a finding has a scenario, a page and a test, and can be accepted', async (t) => {
  const { cwd, run, read } = raceCounter(t, 'POST', "/add&'x");
  const { status, stdout } = run('race', '--junit', 'race.xml', '--sarif', 'race.sarif', '--workers', '2');
  t.is(status, 1);
  t.regex(stdout, /A {2}GET count → nil.*app.js:\d+\n +B {2}GET count → nil/);
  t.regex(read('race.xml'), /name="race POST \/add&amp;'x count"><failure/);
  t.regex(read('out/race/index.html'), /href="race-post-add-x-count\/report.html">POST \/add&amp;&#39;x/);
  t.regex(read('out/race/index.html'), /INCRBY.*<mark>[^<]*call\(&#39;SET&#39;.*class="pairs"/s);
  t.regex(read('out/race/race-post-add-x-count/report.html'), /either order.*INCRBY/s);
  const startLine =
    read('app.js')
      .split('\n')
      .findIndex((line) => line.includes("call('SET'")) + 1;
  t.like(JSON.parse(read('race.sarif')).runs[0].results, [
    {
      ruleId: 'race',
      locations: [{ physicalLocation: { artifactLocation: { uri: 'app.js' }, region: { startLine } } }],
    },
  ]);
  t.is(run('out/race/race-post-add-x-count.yaml').status, 1);
  t.is(run('sweep', 'out/race/race-post-add-x-count.yaml', '--seeds', '1').status, 2, 'one run is no search');
  writeFileSync(join(cwd, 'orrery-accepted.txt'), "# known\nrace POST /add&'x count\n");
  writeFileSync(join(cwd, 'out/race/race-mine.yaml'), 'title: mine');
  const accepted = run('race', '--json', '--workers', '1');
  t.is(accepted.status, 0);
  t.like(JSON.parse(accepted.stdout).findings, [
    { isAccepted: true, differences: [{ found: '1', right: ['2', '2'] }] },
  ]);
  t.deepEqual(
    readdirSync(join(cwd, 'out/race')).sort(),
    ['index.html', 'race-mine.yaml', 'summary.json'],
    'old findings are removed',
  );
});

for (const [method, path, status, message] of [
  ['POST', '/incr', 0, /passed: 0 findings/],
  ['POST', '/hang', 1, /wrong: a request never ends/],
  ['POST', '/die', 1, /wrong: app1 dies: .*two at once/],
  ['POST', '/two', 1, /CRASH {2}POST \/two, with app1 killed between its writes/],
  ['POST', '/later', 0, /the writes of POST \/later that its response does not wait for/],
  ['GET', '/read', 2, /routes that never wrote: GET \/read\n.*nothing could be tried/],
  ['POST', ':81/add', 2, /the flow fails without any race/],
] as const)
  serial(`a flow of ${method} ${path} gives status ${status}`, async (t) => {
    const result = raceCounter(t, method, path).run('race', '--workers', '1');
    t.regex(result.stdout, message);
    t.is(result.status, status);
  });

for (const [what, path, message, key, acceptedStatus] of [
  [
    'a second host that does not start',
    '/add-locked',
    /a second host.*(?:not ready|on the other)/s,
    'second host',
    0,
  ],
  ['a second host that refuses the request', '/add-on-host', /gets 401 on the other/, 'second host', 0],
  ['a server that cannot be read', '/mail', /the data of mail1: its protocol is unknown/, 'mail1', 0],
  [
    'a flow whose writing requests are refused',
    '/log',
    /all requests that write are refused/,
    'refused requests',
    0,
  ],
  [
    'a request that cannot be repeated',
    '/add-on-connection',
    /200 in the flow, but 401/,
    'POST /add-on-connection',
    2,
  ],
] as const)
  serial(`${what} is no pass, and gives status ${acceptedStatus} once it is accepted`, async (t) => {
    const { cwd, run } = raceCounter(t, 'POST', path);
    const { status, stdout } = run('race', '--workers', '1');
    t.regex(stdout, message);
    t.true(stdout.includes(`accept the key: skip ${key}\n`), stdout);
    t.is(status, 2);
    writeFileSync(join(cwd, 'orrery-accepted.txt'), `skip ${key}\n`);
    t.is(run('race', '--workers', '1').status, acceptedStatus);
  });

for (const workers of ['1', '2'])
  serial(`a search with --workers ${workers} that runs out of time is no pass`, async (t) => {
    const { status, stdout } = raceCounter(t, 'POST', '/incr').run(
      'race',
      '--workers',
      workers,
      '--time',
      '1ms',
    );
    t.regex(stdout, /for lack of time/);
    t.is(status, 2);
  });

serial('a line that a finding offers makes the search pass, and is kept in saved scenarios', async (t) => {
  const { cwd, run, read } = raceCounter(t, 'POST', '/two');
  writeFileSync(join(cwd, 'orrery-accepted.txt'), 'ignore other\n');
  t.regex(run('race', '--workers', '1').stdout, /accepted.txt: ignore a\n/);
  t.regex(read('out/race/crash-post-two-a.yaml'), /accepted:\s+- ignore other/);
  writeFileSync(join(cwd, 'orrery.yaml'), `${read('orrery.yaml')}\nrace: { accepted: [ignore a] }`);
  t.regex(run('race', '--workers', '1').stdout, /ignored +other \(accepted\), a \(accepted\)\n +passed/);
});

testWith(['sh'], 'without a store, a shared variable is found, and its fix is no pass', async (t) => {
  for (const [declaration, status] of [
    ['', 1],
    ['const', 2],
  ] as const) {
    const file = writeProject(
      t,
      'services: { app: { file: app.js, port: 80 } }\nclients: { user: { file: flow.mjs, after: app } }',
      {
        'app.js': `let user;
        require('node:http').createServer(({ headers }, response) => {
          ${declaration} user = headers.cookie;
          setTimeout(() => response.end(user), 5);
        }).listen(80);`,
        'flow.mjs': `for (const cookie of ['ann', 'bob']) await fetch('http://app/me', { headers: { cookie } });`,
      },
    );
    const result = spawnSync(process.execPath, [APPLICATION_FILE, 'race', '--workers', '1'], {
      cwd: dirname(file),
      encoding: 'utf8',
    });
    t.is(result.status, status, result.stdout);
  }
});
