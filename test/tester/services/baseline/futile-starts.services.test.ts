import test, { type ExecutionContext } from 'ava';
import { runCluster } from '../hosting/small-cluster.ts';
import { formatHooked, formatStore, RESTART } from './hooked-store.ts';

/** Runs `code` at each start of db2 but the first. `age` is the time since the first. */
async function runWithStart(t: ExecutionContext, code: string, rest = '') {
  const scenario = formatHooked({ rest: `${RESTART}\n${rest}\nexpect: { no-panic: unchecked }` });
  const store = `${formatStore('')}
    if (!isRestarted) fs.writeFileSync('born', String(Date.now()));
    const age = Date.now() - fs.readFileSync('born', 'utf8');
    if (isRestarted) { ${code}; }`;
  const { unmet, tested } = await runCluster(t, scenario.replace('recovery: 1500', 'recovery: 60000'), {
    'store.js': store,
  });
  return { unmet, restarts: tested.restarts };
}

const FAILS = "throw new Error('the log is corrupted')";

test('a server that fails in the same way at each start is restarted rarely', async (t) => {
  const { unmet, restarts } = await runWithStart(t, FAILS);
  t.regex(unmet, /^recovery broken: db2 did not start again/);
  // It fails twice before the heal, at the heal, and 4, 20, 44 and 55 s later.
  t.is(restarts, 7);
});

test('a server that can only start near the end of the time for recovery passes', async (t) => {
  t.is((await runWithStart(t, `if (age < 55_000) ${FAILS}`)).unmet, '');
  t.regex((await runWithStart(t, `if (age < 61_000) ${FAILS}`)).unmet, /^recovery broken/);
});

for (const [situation, code, rest] of [
  ['the server has tried to reach a peer', `setTimeout(() => { ${FAILS}; }, 5)`, ''],
  ['the error changes', "throw new Error(String(age).replace(/./g, (digit) => 'ghijklmnop'[digit]))", ''],
  ['there is no baseline', FAILS, 'baseline: false'],
] as const)
  test(`restarts stay frequent if ${situation}`, async (t) => {
    t.true((await runWithStart(t, code, rest)).restarts >= 11);
  });
