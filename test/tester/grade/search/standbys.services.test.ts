import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { runGraded } from '../../../../src/tester/grade/search/graded-run.ts';
import { formatHooked, formatStore } from '../../services/baseline/hooked-store.ts';
import { loadCluster } from '../../services/hosting/small-cluster.ts';

/** A standby is ready by another port, and opens that for clients only when it has not heard from a primary for a while. */
const TAKEOVER = `;
require('node:net').createServer().listen(90);
if (me === 'db1' && !isRestarted) server.listen(80);
let heardAt = Date.now();
socket.on('message', (text) => { if (text.length > 1) heardAt = Date.now(); });
setInterval(() => {
  if (server.listening) share([]);
  else if (Date.now() - heardAt > (me === 'db1' ? 100 : 200)) server.listen(80);
}, 20);`;
const STORE = formatStore('')
  .replace("require('node:http')", 'const server = $&')
  .replace('.listen(80);', TAKEOVER);

async function run(t, faults: string) {
  const text = formatHooked({ rest: `faults: [${faults}]` })
    .replace('heal: 500', 'heal: 2500')
    .replace('port: 80, ', '');
  const { build } = loadCluster(t, text, { 'store.js': STORE });
  return (await runInMacrotask(() => runGraded(build(1)))).grade;
}

test('a restarted primary counts as serving only when it has taken over again', async (t) => {
  const kill = '{ at: 500, kill: db1, until: 1000 }';
  const { hosts, reasons } = await run(t, kill);
  t.deepEqual(hosts, { serving: [1, 2], silent: ['restarted db'] });
  t.regex(reasons.recovery, /db1 had served before/);
  t.deepEqual((await run(t, `${kill}, { at: 1500, kill: db2, until: 2000 }`)).hosts.serving, [
    1,
    2,
    'restarted db',
  ]);
});

test('a primary that restarts before it is replaced has not come back from being a standby', async (t) => {
  t.deepEqual((await run(t, '{ at: 500, kill: db1, until: 501 }')).hosts, { serving: [1], silent: [2] });
});
