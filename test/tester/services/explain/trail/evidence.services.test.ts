import test from 'ava';
import { formatSaveCommand } from '../../../../../src/tester/cli/replay/find-step.ts';
import { quoteExchange } from '../../../../../src/tester/services/explain/trail/quote-hosts.ts';
import { parse } from '../../../grade/search/mock-grading.ts';
import { formatStoreScenario, LOG_STORE, SERVE } from '../../../grade/search/stores.ts';
import { runFailure } from './run-failure.ts';

/** db1 acknowledges a write once the two others have it in their logs. `start` runs before a host reads its log. */
const formatCluster = ({ start = '', syncs = 'true', loads = true }) => `${SERVE}
const fs = require('node:fs'), me = require('node:os').hostname(), log = fs.openSync('log', 'a'), waiting = new Map();
const isRestarted = fs.existsSync('started');
fs.writeFileSync('started', '', { flush: true });
${start};
const values = new Map(${loads} ? fs.readFileSync('log', 'utf8').split('\\n').map((line) => line.split(' ')) : []);
const apply = (text) => { values.set(...text.split(' ')); fs.writeSync(log, text + '\\n'); if (${syncs}) fs.fsyncSync(log); };
const socket = require('node:dgram').createSocket('udp4', (text, { address }) =>
  me === 'db1' ? waiting.get(address + text)?.() : (apply(String(text)), socket.send(text, 81, address))).bind(81);
const copy = async (host, text) => {
  const { address } = await require('node:dns').promises.lookup(host);
  return new Promise((resolve) => socket.send(text, 81, address) ?? waiting.set(address + text, resolve));
};
serve(async (key, value) => {
  if (me !== 'db1') return 'error';
  if (value === undefined) return values.get(key) ?? 'not found';
  apply(key + ' ' + value);
  await Promise.all(['db2', 'db3'].map((host) => copy(host, key + ' ' + value)));
  return 'OK';
});`;

const KILL = '{ at: 500, kill: all, until: 600 }';
const CRASH = '{ at: 500, crash: all, unsynced: lost, until: 600 }';

async function run(t, store, faults = KILL, hosts = 3) {
  const rest = `timeFrom: ready\nheal: 1500\nfaults: [${faults}]`;
  const failure = await runFailure(
    t,
    'acknowledged-writes',
    formatStoreScenario({ hosts, env: 'SYNC: on', rest }),
    store,
  );
  const { lines } = failure.story;
  const number = /--step (\d+)/.exec(formatSaveCommand('a.yaml', 1, failure.story))[1];
  const stacks = lines.flatMap(({ stops = [] }) =>
    stops.flatMap(({ role, host }) => (role ? `${role} ${host}` : [])),
  );
  return { ...failure, inspected: lines[number - 1], stacks };
}

test('the copies are told in the order of their loss, and everything leads to the first', async (t) => {
  const start =
    "if (isRestarted) me === 'db1' ? fs.ftruncateSync(log) : setTimeout(fs.ftruncateSync, me === 'db3' ? 100 : 300, log)";
  const { id, evidence, inspected, stacks, story, faults } = await run(t, formatCluster({ start }));
  t.is(id, 'removed');
  t.regex(
    evidence.copies.join('\n'),
    /^db1 +synced to log +gone at 6\d\d ms: log is truncated\ndb3 .* 7\d\d ms.*\ndb2 .* 9\d\d ms.*$/,
  );
  t.regex(faults.join(), /processes of db1, db2 and db3 end/);
  t.is(inspected.text, 'db1 truncates log, which held it');
  t.deepEqual(stacks, ['acknowledgement 1', 'loss 1']);
  t.regex(story.fileCalls[0].title, /of db1 /);
});

test('if a power failure drops the first copy, no stack leads to the hosts that follow', async (t) => {
  const start = "if (isRestarted && me !== 'db1') setTimeout(fs.ftruncateSync, 100, log)";
  const { id, inspected, stacks } = await run(t, formatCluster({ start, syncs: "me !== 'db1'" }), CRASH);
  t.is(id, 'partly-synced');
  t.deepEqual(stacks, ['write that is lost 1', 'acknowledgement 1']);
  t.like(
    inspected.stops.find(({ isLead }) => isLead),
    { host: 1 },
  );
});

test('if both synced copies survive, the loss of the third is no headline, and no host is blamed', async (t) => {
  const store = formatCluster({ syncs: "me !== 'db3'", loads: false });
  const { id, summary, decisiveStep, evidence, inspected } = await run(t, store, CRASH);
  t.is(id, 'unrestored');
  t.regex(
    evidence.copies.join('\n'),
    /^db3 +written to log, not synced +gone at .*\ndb1 and db2 +synced to log +last seen in log$/,
  );
  t.is(summary, 'an acknowledged write is lost');
  t.regex(decisiveStep, /acknowledged by db1 \(received at \d+ ms\); at \d+ ms a read at db1 misses it$/);
  t.regex(inspected.text, /^a read of \w+ at db1 finds no value/);
});

test('a copy is not called gone if a power failure has undone its removal', async (t) => {
  const store = `${LOG_STORE} values.clear(); if (!fs.statSync('log').size) setTimeout(fs.renameSync, 499, 'empty', 'log'); fs.writeFileSync('empty', '', { flush: true });`;
  const { evidence, story } = await run(t, store, CRASH, 1);
  t.regex(evidence.copies[0], /last seen in log$/);
  t.regex(story.lines.map(({ text }) => text).join(), /brings it back to log/);
});

test('a talkative store is quoted with one line of each kind: errors, and then what its start says anew', async (t) => {
  const store = `${LOG_STORE}
const size = fs.statSync('log').size;
for (const letter of 'abcdefghijklmnopqrstuvwxyz') console.log('option ' + letter);
console.log(JSON.stringify({ ts: Date.now(), msg: 'recovered', bytes: size }));
setInterval(() => console.log(new Date().toISOString(), 'alive for', performance.now() | 0), 10);
if (size) values.clear(), setTimeout(console.log, 700, 'cannot reach the archive');`;
  const { output } = (await run(t, store, KILL, 1)).evidence;
  t.regex(
    output.join('\n'),
    /^db1 +\d+ ms \| alive for \d+ \(\d+ of this kind\)\n.*\n.*\| recovered bytes=[1-9]\d+\n.*\| cannot reach the archive\n.*25 more kinds.*$/,
  );
});

test('lines that name different hosts are counted apart', async (t) => {
  const start = `if (isRestarted && me === 'db1') for (const peer of ['db2', 'db2', 'db3']) console.log('rejected by ' + peer + ':81')`;
  const { output } = (await run(t, formatCluster({ start, loads: false }))).evidence;
  t.regex(output.join('\n'), /rejected by db2:81 \(2 of this kind\)\n.*rejected by db3:81$/);
});

test('a replacing rename without a sync says that the loss depends on the file system', async (t) => {
  const save = (flush) =>
    LOG_STORE.replace(
      /fs.writeSync.*\n.*/,
      `fs.writeFileSync('next', fs.readFileSync('log') + '<' + key + ' ' + value + '>'); fs.renameSync('next', 'log'); ${flush}`,
    );
  t.regex(
    (await run(t, save("fs.fsyncSync(fs.openSync('.'))"), CRASH, 1)).faults.join(),
    /ext4 kept the new contents/,
  );
  t.notRegex((await run(t, save(''), CRASH, 1)).faults.join(), /ext4/);
});

test('a refusal that repeats is quoted beside a more frequent success', (t) => {
  const replies = [403, 200, 200, 403, 200, 200, 403, 200].map((status, index) => ({
    ...{ kind: 'write', tick: 10 + index, connection: 'a', side: 'server' },
    bytes: `HTTP/1.1 ${status} X\r\n\r\n`,
  }));
  const sockets = [{ kind: 'connect', connection: 'a', host: 1, server: 2 }, ...replies];
  const run = { events: [{ kind: 'recovery-began', tick: 1 }], sockets, scenario: parse({}).build(1, {}) };
  t.deepEqual(quoteExchange(run, 2), [
    'db1 ← db2 | 403 (3 of this kind)',
    'db1 ← db2 | 200 (5 of this kind)',
  ]);
});

test('only messages of text that repeat are quoted, without the framing of HTTP', (t) => {
  const reply = 'HTTP/1.1 409 Conflict\r\nTransfer-Encoding: chunked\r\n\r\n';
  const turns = [1, 2, 3].flatMap((tick) =>
    [
      ['a', 'client', '\0\0\0\x0a{"from":7}'],
      ['a', 'server', reply],
      ['a', 'server', 'a\r\n{"want":3}\r\n0\r\n\r\n'],
      ['b', 'client', '\x01\xfe\x02'],
      ['b', 'server', ['one', 'two', 'three'][tick - 1]],
    ].map(([connection, side, bytes]) => ({ kind: 'write', tick, connection, side, bytes })),
  );
  const connects = [
    ['a', 1],
    ['b', 3],
  ].map(([connection, host]) => ({ kind: 'connect', connection, host, server: 2 }));
  const events = [{ kind: 'recovery-began', tick: 1 }];
  t.deepEqual(
    quoteExchange({ scenario: parse({}).build(1, {}), events, sockets: [...connects, ...turns] }, 2),
    ['db1 → db2 | {"from":7} (3 of this kind)', 'db1 ← db2 | 409 {"want":3} (3 of this kind)'],
  );
  const longer = [...events, { kind: 'recovery-ended', tick: 60_000 }];
  t.deepEqual(
    quoteExchange({ scenario: parse({}).build(1, {}), events: longer, sockets: [...connects, ...turns] }, 2),
    [],
    'messages that have stopped long before the end are not quoted',
  );
});

test('an unsynced log of requests does not hide the loss of the synced copy', async (t) => {
  const store = `${LOG_STORE.replace('try {', "try { fs.appendFileSync('requests', value);")} fs.ftruncateSync(log); values.clear();`;
  const { evidence, stacks } = await run(t, store, KILL, 1);
  t.regex(evidence.copies[0], /synced to log +gone at .*: log is truncated; also seen in requests$/);
  t.true(stacks.includes('loss 1'));
});

test('thousands of kinds of routine lines leave room for an error', async (t) => {
  const store = `${LOG_STORE}
const spell = (number) => [...String(number)].map((digit) => 'ghijklmnop'[digit]).join('');
if (values.size > 0) {
  for (let number = 0; number < 2100; number += 1) console.log('session ' + spell(number));
  console.log('ERROR: the log is discarded'), values.clear();
}`;
  t.regex((await run(t, store, KILL, 1)).evidence.output.join(), /ERROR: the log is discarded/);
});

test('the table says when a copy in memory is gone', async (t) => {
  const store = formatCluster({ loads: false }).replace('fs.writeSync(log', "me === 'db3' || $&");
  t.regex(
    (await run(t, store)).evidence.copies.join('\n'),
    /^db3 +received +not seen in a file; its memory is gone at 5\d\d ms$/m,
  );
});

test('a stuck host is quoted at the end of the run too, although its first errors fill the room', async (t) => {
  const store = `${LOG_STORE.replace('try {', "if (isStuck) return 'error'; $&")}
const isStuck = values.size > 0;
if (isStuck) for (const letter of 'abcdefgh') console.log('error in part ' + letter);
if (isStuck) setTimeout(setInterval, 2500, () => console.log('waiting for term', performance.now() | 0), 300);`;
  const rest = `timeFrom: ready\nheal: 1500\nfaults: [${KILL}]`;
  const { evidence } = await runFailure(t, 'recovery', formatStoreScenario({ env: 'SYNC: on', rest }), store);
  t.regex(evidence.output.join('\n'), /error in part .*waiting for term \d+ \(\d+ of this kind\)/s);
});

test('the main steps of a lost write name each host that a fault has hit', async (t) => {
  const early = [20, 40, 60, 80, 100, 120].map((at) => `{ at: ${at}, pause: db3, until: ${at + 5} }`);
  const start = 'if (isRestarted) fs.ftruncateSync(log)';
  const { faults } = await run(t, formatCluster({ start }), `${early}, { at: 500, kill: db1, until: 600 }`);
  t.regex(faults.join(), /db3 .*paused.*process of db1 ends/);
});
