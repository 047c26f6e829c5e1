import test from 'ava';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { adviseOnFaults } from '../../../../src/tester/services/report/baseline.ts';
import { runCluster } from '../hosting/small-cluster.ts';
import { formatStore, measureHooked, RESTART, runHooked } from './hooked-store.ts';

const ALONE = { hosts: 1, workload: 'once: 1/2', rest: 'expect: { register: linearizable }' };
const FOLLOWS = "if (me === 'db2' && isWrite) return send(503)";
const ADAPTER = `exports.read = ({ host, key }) => fetch('http://' + host + '/' + key).then((response) => response.ok ? response.text() : null);
  exports.put = ({ host, key, value }) => fetch('http://' + host + '/' + key, { method: 'PUT', body: value });`;
const runAdapter = (t, hook: string, code: string, workload = '') =>
  runHooked(
    t,
    hook,
    { ...ALONE, workload: `adapter: client.js, ${workload}` },
    { 'client.js': ADAPTER + code },
  );

test('a healthy cluster passes, and its baseline is described', async (t) => {
  const { unmet, lines } = await runHooked(t, '', { rest: RESTART });
  t.is(unmet, '');
  t.regex(
    lines,
    /^2 of 2 hosts respond; each key can be read at 2 and written at 2\n.*`404`\n.*writes no file\n.*timeout is 300 ms$/,
  );
});

for (const [deed, hook] of Object.entries({
  respond: 'if (isRestarted) return',
  'serve k': 'if (isRestarted && !isWrite) return send(503)',
  'accept writes': 'if (isRestarted && isWrite) return send(503)',
}))
  test(`a host that does not ${deed} again fails recovery`, async (t) => {
    t.regex(
      (await runHooked(t, hook, { rest: RESTART })).unmet,
      new RegExp(`^recovery broken: after the faults, db2 does not ${deed}.*$`),
    );
  });

test('an error for a lost key is no second failure', async (t) => {
  const hook = "if (key === '/gone') return send(isWrite ? 200 : me === 'db1' ? 404 : 500)";
  const rest = 'faults: [{ at: 100, operation: { put: gone, value: x, by: db1, workload: true } }]';
  t.regex((await runHooked(t, hook, { rest })).unmet, /^acknowledged-writes broken: .*$/);
});

test('a shard that stays read-only fails recovery', async (t) => {
  const hook = "if (isWrite && shard === 0 && (me === 'db1' || isRestarted)) return send(503, 'read-only')";
  t.regex(
    (await runHooked(t, hook, { rest: RESTART })).unmet,
    /^recovery broken: .*although other keys can be written.*read-only$/,
  );
});

test('the refusal of one host does not hide the error of another', async (t) => {
  const judge = async (text: string) => {
    const rest = 'faults: [{ at: 150, kill: all, until: 160 }]';
    return (await runHooked(t, `if (isRestarted) return send(503, ${text})`, { rest })).unmet.match(
      /^recovery .*/m,
    )[0];
  };
  t.regex(await judge("me === 'db1' ? 'stuck' : 'follower'"), /; at db1: .*stuck; last: .*follower$/);
  t.notRegex(await judge("'follower'"), /; at db/);
});

test('old keys must accept writes again, unless they never did', async (t) => {
  const judge = async (when: string) =>
    (await runHooked(t, `if (isWrite && values.has(key) && (${when})) return send(409)`, { rest: RESTART }))
      .unmet;
  t.regex(await judge("me === 'db1' || isRestarted"), /^recovery broken: .*although other keys.*409$/);
  t.is(await judge('true'), '');
});

test('the newest value is found beside older revisions, or else the test stops', async (t) => {
  const judge = async (fields: string) => {
    const hook = `const all = (values[key] ??= []); if (isWrite) all.push(body);
      if (!isWrite && all.length > 0) return send(200, JSON.stringify({ all, ${fields} }))`;
    return (await runHooked(t, hook, ALONE)).unmet;
  };
  t.is(await judge('current: { text: all.at(-1) }'), '');
  t.regex(await judge(''), /^workload undecided: a response has the value/);
});

test('nothing is demanded for a key that was never stored', async (t) => {
  t.is((await runHooked(t, `${FOLLOWS}; if (!isWrite && !values.has(key)) return send(500)`)).unmet, '');
});

test('a target that never responds prevents a pass', async (t) => {
  const { unmet } = await runHooked(t, "if (me === 'db2') return request.socket.destroy()");
  t.regex(unmet, /^recovery undecided: db2 did not respond.*$/);
});

test('a follower that calls every key missing leaves convergence to the owner', async (t) => {
  const judge = async (expect: string, hook = FOLLOWS) =>
    (
      await runHooked(t, `${hook}; if (me === 'db2' && !isWrite) return send(404)`, {
        rest: `expect: { ${expect} }`,
      })
    ).unmet;
  t.regex(await judge('register: linearizable'), /^convergence undecided: .*convergence: unchecked.*$/);
  t.regex(await judge('convergence: holds'), /^convergence broken/);
  t.regex(await judge('', ''), /^convergence broken/, 'a host that accepts writes is judged in full');
});

test('a read that never finds its value stops the test, with the request, the response and the line', async (t) => {
  const workload = "http: { put: { path: '/{key}', body: '{value}' },\n  read: { path: '/kv/{key}' } }";
  const { unmet, lines, tested } = await runHooked(t, '', { workload, rest: RESTART });
  t.regex(unmet, /^workload undecided: no host returns a value.*$/);
  t.regex(lines, /\nPUT \/k\d+ .* gets 200\nGET \/kv\/k\d+ .* gets 404\n.*:5: workload.http.read: /);
  t.deepEqual(tested?.faults, {});
});

test('a store whose reads fail is quoted, and no adapter is advised', async (t) => {
  const hook = "if (!isWrite) return console.error('no such column: valu'), send(500, 'error')";
  const { lines } = await runHooked(t, hook, ALONE);
  t.regex(
    lines,
    /gets 500: error\ndb1 prints: no such column: valu\n.*: workload: every read fails; fix that/,
  );
  t.notRegex(lines, /adapter/);
});

test('a store whose writes fail is quoted', async (t) => {
  const hook = "if (isWrite) return console.error('no such table'), console.error('  at put'), send(500)";
  t.regex((await runHooked(t, hook, ALONE)).lines, /gets 500\ndb1 prints: no such table\n/);
});

test('a wrong place of the value is corrected in the advice', async (t) => {
  const workload =
    "http: { put: { path: '/{key}', body: '{value}' }, read: { path: '/{key}', value: data } }";
  t.regex((await runHooked(t, '', { hosts: 1, workload })).lines, /write value: "\{value\}"/);
});

test('compressed responses are decoded', async (t) => {
  const hook = `const [coding, pack] = [['gzip', 'gzipSync'], ['br', 'brotliCompressSync'], ['deflate', 'deflateSync']][shard];
    if (!isWrite && values.has(key)) return send(200, require('node:zlib')[pack](values.get(key)), { 'content-encoding': coding })`;
  t.is((await runHooked(t, hook, ALONE)).unmet, '');
});

test('on default routes, create and update are plain writes', async (t) => {
  t.is((await runHooked(t, '', { ...ALONE, workload: 'kind: crud, reads: 1/4' })).unmet, '');
});

test('a failure without faults comes first, with the errors between the hosts, and no advice on faults', async (t) => {
  const hook = `if (key === '/copy') return send(400, 'unknown peer');
    if (isWrite) { values.set(key, body); await fetch('http://db2/copy'); return send(200); }`;
  const { lines, scenario, tested } = await runHooked(t, hook);
  t.regex(
    lines,
    /^convergence fails without any fault: .*\nGET \/copy from db. to db2:80 gets 400 unknown peer\n/,
  );
  t.notRegex(adviseOnFaults(scenario, ['convergence'], tested).join(), /majority/);
});

test('a seed that misses a failure of the baseline does not pass', async (t) => {
  const { unmet, scenario } = await runHooked(
    t,
    "if (key === '/k20000001' && !isRestarted) throw new Error('rare')",
    ALONE,
  );
  t.regex(unmet, /^no-panic broken: in the baseline, without any fault, db1 died .* rare/);
  t.regex(formatScenario(scenario), /^baseline: true$/m, 'a saved finding measures it again');
});

test('a store that evicts is told how to test a cache, and one without files which faults suit it', async (t) => {
  const cache = await runHooked(t, 'if (values.size > 6) values.delete(values.keys().next().value)', {
    hosts: 1,
  });
  t.regex(cache.lines, /to test a cache/);
  const { unmet, scenario, tested } = await runHooked(t, '', {
    rest: 'faults: [{ at: 350, crash: all, until: 360 }]',
  });
  t.notRegex(unmet, /cache/);
  t.regex(
    adviseOnFaults(scenario, ['acknowledged-writes'], tested).join(),
    /writes no file.*faults: \[pause, partition\]/,
  );
});

test('slow operations lengthen the default timeout, and a stated one stays', async (t) => {
  const hook = 'await new Promise((resolve) => setTimeout(resolve, 400))';
  const { unmet, scenario } = await runHooked(t, hook, { hosts: 1 });
  t.is(unmet, '');
  t.true(scenario.workload.timeoutTicks > 1200);
  t.regex((await runHooked(t, hook, { hosts: 1, workload: 'timeout: 300' })).lines, /raise workload.timeout/);
});

test('rounds wait for a slow first election', async (t) => {
  const { scenario } = await runHooked(t, 'if (process.uptime() < 5) return send(503)', {
    hosts: 1,
    rest: 'swarm: { rounds: 1, failover: 200, faults: [pause] }',
  });
  t.true(scenario.acts[0].at > 5000);
});

test('the slowest shard sets the failover time', async (t) => {
  const client = `const data = {}, seen = {};
    for (const host of ['db1', 'db2', 'db3']) {
      seen[host] = Date.now();
      setInterval(() => fetch('http://' + host + '/k0').then(() => { seen[host] = Date.now(); }, () => {}), 500);
    }
    exports.read = ({ key }) => data[key];
    exports.put = async ({ key, value, signal }) => {
      const owner = 'db' + (1 + Number.parseInt(key.slice(1)) % 3);
      if (Date.now() - seen[owner] < (owner === 'db2' ? 4000 : 2000)) await fetch('http://' + owner + '/k0', { signal });
      data[key] = value;
    };`;
  const options = { hosts: 3, workload: 'adapter: client.js', rest: 'swarm: { rounds: 1, faults: [pause] }' };
  const { failover } = await measureHooked(t, options, { 'client.js': client });
  t.true(failover >= 3500 && failover <= 4600, `${failover}`);
});

test('a function that never succeeds prevents a pass, with its error', async (t) => {
  const { unmet } = await runAdapter(t, '', 'exports.cas = () => cleint.swap();', 'kind: cas');
  t.regex(unmet, /^workload undecided: .*no cas succeeded.*cleint is not defined$/);
});

test('the default routes send no compare-and-set as a plain write', async (t) => {
  const { unmet } = await runHooked(t, '', { ...ALONE, workload: 'kind: cas' });
  t.regex(unmet, /undecided: .*no HTTP route describes cas/);
  t.notRegex(unmet, /broken/);
});

test("an adapter's returned refusal, crash and broken leads are not the store's failures", async (t) => {
  const code = "exports.leads = () => cleint.role(); setTimeout(() => { throw new Error('idle'); }, 250);";
  const { unmet, lines, tested } = await runAdapter(
    t,
    "if (isWrite && shard === 0 && !fs.existsSync(key.slice(1))) return fs.writeFileSync(key.slice(1), ''), send(503)",
    code,
    'once: 1',
  );
  t.is(unmet, '');
  t.is(tested?.restarts, 0);
  t.regex(lines, /leader must be guessed.*cleint is not defined/);
});

test('a saved finding carries its norm', async (t) => {
  const hook = 'if (isRestarted) return';
  const first = await runHooked(t, hook, { rest: RESTART });
  const text = formatScenario(first.scenario);
  const saved = await runCluster(t, text, { 'store.js': formatStore(hook) });
  t.deepEqual(
    [saved.unmet, saved.digest, saved.scenario.baseline],
    [first.unmet, first.digest, { norm: first.scenario.baseline.norm }],
  );
});

test("an adapter's broken connection is no response", async (t) => {
  const options = { workload: 'adapter: client.js, once: 1' };
  const { unmet } = await runHooked(t, "if (me === 'db2') return request.socket.destroy()", options, {
    'client.js': ADAPTER,
  });
  t.regex(unmet, /^recovery undecided: db2 did not respond.*$/);
});

test('a secret in a learned response is not saved, and the response is still recognized', async (t) => {
  const hook = "if (!isWrite && !values.has(key)) return send(200, 'ask with ' + process.env.API_TOKEN)";
  const options = { ...ALONE, program: 'file: store.js, envFile: .env' };
  const { unmet, scenario } = await runHooked(t, hook, options, { '.env': 'API_TOKEN=verysecretletters' });
  t.is(unmet, '');
  t.regex(formatScenario(scenario), /200 ask with \*\*\*/);
  t.notRegex(formatScenario(scenario), /verysecret/);
});

test('a store whose writes show late at all hosts gets the whole time for recovery, if it may serve stale reads', async (t) => {
  const hook = 'if (isWrite) return setTimeout(() => values.set(key, body), 1200), send(200)';
  t.is((await runHooked(t, hook, { hosts: 1, rest: 'expect: { register: unchecked }' })).unmet, '');
  t.regex((await runHooked(t, hook, { hosts: 1 })).unmet, /^register broken/);
});

test('a host that comes back with an empty disk is the same host for its clients', async (t) => {
  const rest = 'faults: [{ at: 201, crash: db2, disk: lost, until: 210 }]';
  const { judged } = await runHooked(t, "tell('?')", { rest });
  t.deepEqual(
    judged.rows.filter(({ met }) => !met),
    [],
  );
});

const ask = (host: string, path = 'key') =>
  `await (await fetch('http://' + ${host} + '/own' + ${path})).text()`;
for (const [deed, read, forwardsReads] of [
  ['forward reads', `if (me !== 'db1') value = ${ask("'db1'")}`, true],
  ['ask a second host', `value = ${ask("(me === 'db1' ? 'db2' : 'db1')")}`, false],
  ['confirm their own value', `if (me !== 'db1') ${ask("'db1'", "'/' + value")}`, false],
] as const)
  test(`the baseline tells whether one host supplies all values if the others ${deed}`, async (t) => {
    const hook = `if (key.startsWith('/own')) return send(200, values.get(key.slice(4)));
      let value = values.get(key);
      if (!isWrite && value) { ${read}; return send(200, value); }`;
    const { scenario, unmet } = await runHooked(t, hook, { hosts: 3, workload: 'once: 1/2' });
    t.deepEqual([unmet, scenario.baseline?.forwardsReads], ['', forwardsReads]);
  });

for (const [files, writer, forwardsReads] of [
  ['one host writes', "me === 'db1'", true],
  ['all hosts write', 'true', false],
] as const)
  test(`if no message shows the values and ${files} them, the baseline tells whether one host supplies them`, async (t) => {
    const hook = `const flip = (text) => [...text].reverse().join('');
      const isCopy = key.startsWith('/copy'), value = isCopy ? flip(body) : body;
      if (isWrite) {
        values.set(key.replace('/copy', ''), value);
        if (${writer}) fs.appendFileSync('log', value);
        if (!isCopy) await fetch('http://' + (me === 'db1' ? 'db2' : 'db1') + '/copy' + key, { method: 'PUT', body: flip(body) });
        return send(200);
      }`;
    const { scenario, unmet } = await runHooked(t, hook);
    t.deepEqual([unmet, scenario.baseline?.forwardsReads], ['', forwardsReads]);
  });
