import test from 'ava';
import { formatSaveCommand } from '../../../../../src/tester/cli/replay/find-step.ts';
import { formatStoreScenario, SERVE } from '../../../grade/search/stores.ts';
import { runFailure } from './run-failure.ts';

const [FIRST, SECOND] = ['qzkaxdasathzqr', 'mwpdhrubnxoeil'];

/** Each host sends its writes to the others once. The options plant a bug in the handling of the key x. */
const formatStore = ({
  skips = 'false',
  delay = '0',
  code = 'text',
  syncs = 'true',
  loads = true,
}) => `${SERVE}
const fs = require('node:fs'), me = require('node:os').hostname(), log = fs.openSync('log', 'a');
const values = new Map(fs.readFileSync('log', 'utf8').split('\\n').map((line) => line.split(' ')));
if (!${loads}) values.clear();
const code = (text) => ${code};
const apply = (key, value) => {
  if (${skips}) return;
  values.set(key, value);
  fs.writeSync(log, key + ' ' + value + '\\n');
  if (${syncs}) fs.fsyncSync(log);
};
const socket = require('node:dgram').createSocket('udp4', (text) => apply(...code(String(text)).split(' '))).bind(81);
serve((key, value) => {
  if (value === undefined) return values.get(key) ?? 'not found';
  apply(key, value);
  for (const host of process.env.PEERS.split(','))
    if (host !== me) setTimeout(() => socket.send(code(key + ' ' + value), 81, host), ${delay});
  return 'OK';
});`;

const put = (at, value, key = 'x') =>
  `{ at: ${at}, operation: { put: ${key}, value: ${value}, by: db1, workload: true } }`;
const OUTAGE = '{ at: 100, kill: db2, until: 400 }';
const SKIPS = "me === 'db2' && /^[xy]$/.test(key)";

function run(t, bug, faults) {
  const rest = `timeFrom: ready\nheal: 2000\nfaults: [${faults}]`;
  const scenario = formatStoreScenario({ hosts: 3, rest }).replace('once: 1', 'once: 1, every: 200');
  return runFailure(t, 'convergence', scenario, formatStore(bug));
}

const CASES = {
  'never received it': [{}, [OUTAGE], 'convergence:unreceived', /never received such a message$/],
  'did not apply it': [
    { skips: SKIPS },
    [put(200, FIRST)],
    'convergence:unapplied',
    /received the value from db1 .* never seen to serve it$/,
  ],
  'did not apply it, well before a restart': [
    { skips: SKIPS },
    [put(200, FIRST), '{ at: 600, kill: db2, until: 601 }'],
    'convergence:unapplied',
    /never seen to serve it/,
  ],
  'applied it before an older one': [
    { delay: `host === 'db2' && value === '${FIRST}' ? 300 : 0` },
    [put(200, FIRST), put(300, SECOND)],
    'convergence:reordered',
    new RegExp(
      `"${FIRST}" from db1 at \\d+ ms, and kept the one that came last; db1 and db3 received the two in the other order`,
    ),
  ],
  'lost it': [
    { syncs: 'false' },
    ['{ at: 600, crash: db2, unsynced: lost, until: 610 }'],
    'convergence:lost',
    /a power failure drops it from log/,
  ],
  'did not load it from its file': [
    { loads: false },
    ['{ at: 600, kill: db2, until: 610 }'],
    'convergence:lost',
    /and last in log, but the host does not serve it after a restart/,
  ],
  'gets only encoded messages': [
    { code: "[...text].reverse().join('')" },
    [OUTAGE],
    'convergence',
    /may be encoded, so the reason is unknown/,
  ],
};

for (const [title, [bug, faults, cause, sentence]] of Object.entries(CASES))
  test(`a disagreement leads to the host that lacks a write, and ${title}`, async (t) => {
    const { id, decisiveStep, story } = await run(t, bug, faults);
    t.is(id, cause);
    t.regex(decisiveStep, /^db2 lacks the write to /);
    t.regex(decisiveStep, sentence);
    const stacks = story.lines.flatMap(({ stops = [] }) => stops.filter(({ role }) => role));
    t.deepEqual([...new Set(stacks.map(({ host }) => host))], [2]);
    const number = /--step (\d+)/.exec(formatSaveCommand('x.yaml', 1, story))[1];
    t.like(
      story.lines[number - 1],
      bug.syncs ? { isFault: true, stops: [{ host: 2 }] } : { text: decisiveStep },
    );
  });

test('of several missed writes, the earliest is told', async (t) => {
  const read = '{ at: 100, operation: { read: x, workload: true } }';
  const { decisiveStep } = await run(t, { skips: SKIPS }, [read, put(200, FIRST, 'y'), put(300, SECOND)]);
  t.regex(decisiveStep, /lacks the write to y of \d+ ms, although it has later writes/);
});

test('a write that was never acknowledged blames neither side, and leads to the only host that serves it', async (t) => {
  const store = formatStore({}).replace(
    '  for (const host',
    "  if (key === 'x') return new Promise(() => {});\n$&",
  );
  const rest = `timeFrom: ready\nheal: 2000\nfaults: [${put(200, FIRST)}]`;
  const { summary, decisiveStep, story } = await runFailure(
    t,
    'convergence',
    formatStoreScenario({ hosts: 3, rest }),
    store,
  );
  t.is(summary, 'the hosts disagree about a write that was never acknowledged');
  t.regex(decisiveStep, /never acknowledged; it is served by db1, and not by db2 and db3$/);
  t.like(story.lines.at(-1).stops, [{ host: 1, role: 'read' }]);
});
