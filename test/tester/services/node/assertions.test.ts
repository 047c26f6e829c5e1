import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { runAndJudge } from '../../../../src/runner/run/judge-run.ts';
import { loadPrograms } from './run-programs.ts';

const SHOP = `import http from 'node:http';
import { always, sometimes } from 'orrery-sim';
http.createServer((request, response) => {
  always('a ticket has a price', true);
  sometimes('it sells "the last" ticket');
  response.end();
}).listen(80);`;
const ASK = "await fetch('http://shop/');";

test('services that nobody asked have not kept their claims, and have reached none', async (t) => {
  const silent = await runInMacrotask(() => runAndJudge(loadPrograms(t, { shop: SHOP })));
  t.is(silent.judged.met, 'undecided');
  t.deepEqual(silent.unreachedGoals, ['sometimes: it sells "the last" ticket']);
  const asked = await runInMacrotask(() => runAndJudge(loadPrograms(t, { shop: SHOP, client: ASK })));
  t.is(asked.judged.met, 'yes');
  t.deepEqual(asked.unreachedGoals, []);
});

test('services that claim nothing are judged by what else the scenario expects', async (t) => {
  const shop =
    "import http from 'node:http'; http.createServer((request, response) => response.end()).listen(80);";
  const metOf = (fields: object) =>
    runInMacrotask(() => runAndJudge(loadPrograms(t, { shop, client: ASK }, fields)).judged.met);
  t.is(await metOf({}), 'undecided');
  const faults = [{ at: 50, operation: { put: 'k', value: 'v', by: 'shop1' } }];
  t.is(await metOf({ faults, expect: { 'one-outcome': 'holds' } }), 'yes');
  t.is(await metOf({ expect: { 'one-outcome': 'holds' } }), 'undecided');
  t.is(await metOf({ expect: { always: 'holds' } }), 'undecided');
});

test('a condition of a service that would always look true is refused with its line', async (t) => {
  const wrong = SHOP.replace("'a ticket has a price', true", "'a ticket has a price', () => false");
  await t.throwsAsync(
    runInMacrotask(() => runAndJudge(loadPrograms(t, { shop: wrong, client: ASK }))),
    {
      message:
        /^shop1 at \d+ ms: always a ticket has a price: the condition is a function; .*\(shop\.mjs:4:3\)$/,
    },
  );
});
