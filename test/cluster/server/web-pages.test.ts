import test from 'ava';
import { AccessControl, type HostSettings } from '../../../src/cluster/server/rest/access-control.ts';
import { Tokens } from '../../../src/cluster/server/tokens.ts';
import { send } from './clients.ts';
import { TestCluster } from './running.ts';

const PAGE = { origin: 'http://other.test' };
const IMAGE = { 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'no-cors' };
const LINK = { 'sec-fetch-site': 'cross-site', 'sec-fetch-mode': 'navigate' };
/** Under such an address, an image or a script has neither `Origin` nor `Sec-Fetch-Site`. */
const UNMARKED = { host: '[::ffff:7f00:1]:80', 'user-agent': 'Mozilla/5.0 (X11; Linux x86_64) Chrome/156.0' };
const POWERSHELL = { 'user-agent': 'Mozilla/5.0 (Windows NT 10.0; en-US) WindowsPowerShell/5.1' };
const PROXIED = { origin: 'http://localhost:8080' };

test.serial('without a token, no page of another site can use a node or the controller', async (t) => {
  const cluster = await TestCluster.start(1, ['--compat']);
  t.teardown(() => cluster.stop());
  for (const [origin, setKey] of [
    [`http://${cluster.node(1)}`, '/setKey'],
    [cluster.controller, '/setkey'],
  ] as const) {
    const get = async (path: string, headers: Record<string, string>) =>
      (await send('GET', origin + path, undefined, headers)).status;
    const write = (headers: Record<string, string>) =>
      send('POST', `${origin}/txn`, '{"delete":["k"]}', headers);
    for (const headers of [PAGE, { origin: 'null' }, { origin: 'http://127.0.0.1:1' }])
      t.regex((await write(headers)).body, /"status":403.*--token/);
    t.is((await write({ origin })).status, 200);
    t.is((await write({ ...PROXIED, 'sec-fetch-site': 'same-origin' })).status, 200);
    t.is((await write({ ...PROXIED, 'sec-fetch-site': 'same-site' })).status, 403);
    for (const host of ['other.test:80', '127.0.0.1.other.test', 'localhost.other.test', 'notlocalhost']) {
      t.regex((await send('GET', `${origin}/kv`, undefined, { host })).body, /"status":403.*--insecure/);
      for (const path of ['/health', '/ready']) t.is(await get(path, { host, ...PAGE }), 200);
    }
    for (const host of ['LocalHost:80', 'db.localhost:80', '[::1]:80', '10.0.0.1'])
      t.is(await get('/kv', { host }), 200);
    t.deepEqual([await get('/kv', IMAGE), await get('/kv', LINK)], [403, 200]);
    for (const headers of [IMAGE, LINK, UNMARKED, { ...UNMARKED, referer: 'http://other.test/' }])
      t.is(await get(`${setKey}?key=k&value=v`, headers), 403);
    for (const headers of [{}, POWERSHELL, { ...UNMARKED, referer: `http://${UNMARKED.host}/` }])
      t.is(await get(`${setKey}?key=k&value=v`, headers), 200);
    t.is(await get('/kv', UNMARKED), 200);
    t.is((await send('PUT', `${origin}/kv/by-script`, '{"value":1}', UNMARKED)).status, 200);
  }
  const connect = async (headers: Record<string, string>, query = '') =>
    (
      await send(
        'GET',
        `${cluster.controller}/socket.io/?EIO=4&transport=polling${query}`,
        undefined,
        headers,
      )
    ).status;
  t.deepEqual(
    [await connect(PAGE), await connect({ host: 'other.test' }), await connect({})],
    [403, 403, 200],
  );
  t.deepEqual([await connect(UNMARKED), await connect({}, '&j=0')], [403, 403]);
});

test('a name is allowed by --listen, --advertise, --insecure or a token, and a foreign page only by a token', (t) => {
  const host = 'db.test:5001';
  const allows = (settings: HostSettings & { token?: string }, headers = {}) =>
    new AccessControl(new Tokens(settings), settings).findSiteProblem('GET', {
      headers: { host, ...headers },
    }) === undefined;
  t.false(allows({ listen: 'other.test:5001' }));
  for (const settings of [{ listen: 'DB.test:1' }, { advertise: host }, { insecure: true }]) {
    t.true(allows(settings));
    t.false(allows(settings, PAGE));
  }
  t.true(allows({ token: 'word' }, PAGE));
});
