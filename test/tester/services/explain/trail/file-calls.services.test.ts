import test from 'ava';
import { formatStoreScenario, LOG_STORE } from '../../../grade/search/stores.ts';
import { runFailure } from './run-failure.ts';

const CRASH = '{ at: 1000, crash: db1, unsynced: lost, until: 1100 }';

async function run(t, store, faults = CRASH, checker = 'acknowledged-writes') {
  const rest = `timeFrom: ready\nheal: 1500\nfaults: [${faults}]`;
  const failure = await runFailure(t, checker, formatStoreScenario({ env: 'SYNC: on', rest }), store);
  const rows = failure.story.fileCalls.flatMap(({ rows }) => rows.map((row) => row.join(' | ')));
  return { ...failure, table: rows.join('\n') };
}

const withWrite = (code) => LOG_STORE.replace('values.set(key, value);', `${code}; values.set(key, value);`);

test('an unsynced rename is listed with both names, and the cause names it', async (t) => {
  const store = LOG_STORE.replace(
    /fs.writeSync.*\n.*/,
    `fs.writeFileSync('next', fs.readFileSync('log') + '<' + key + ' ' + value + '>', { flush: true }); fs.renameSync('next', 'log');`,
  );
  const { table, lostCalls } = await run(t, store);
  t.regex(table, /write \| next, .* \| synced\nrename \| next to log \| LOST: the folder was not yet synced/);
  t.regex(lostCalls, /db1 loses the unsynced rename to log.*, which held it$/);
});

test('an unsynced index is listed, although it never holds the value', async (t) => {
  const store = `${withWrite("fs.writeSync(index, key + ' ')")}
const index = fs.openSync('index', 'a'), indexed = fs.readFileSync('index', 'utf8').split(' ');
fs.fsyncSync(index);
for (const key of values.keys()) if (!indexed.includes(key)) values.delete(key);`;
  const { id, table, lostCalls } = await run(t, store);
  t.is(id, 'unrestored');
  t.regex(
    table,
    /write \| log, \d+ bytes \| synced\nwrite \| index, \d+ bytes \| LOST: the file was not synced/,
  );
  t.regex(lostCalls, /loses \d+ bytes of index/);
});

test('the lost lines of a log of messages are neither listed nor blamed', async (t) => {
  const store = `${withWrite("fs.appendFileSync('server.log', '12:00:00 stored')")} values.clear();`;
  const { id, table } = await run(t, store);
  t.is(id, 'unrestored');
  t.regex(table, /write \| log/);
  t.notRegex(table, /server.log/);
});

test('the loss of an unfinished second copy is not blamed', async (t) => {
  const store = `${LOG_STORE} values.clear();
if (!fs.statSync('log').size) setTimeout(() => fs.writeFileSync('next', fs.readFileSync('log')), 997);`;
  const { summary, evidence } = await run(t, store);
  t.is(summary, 'an acknowledged write is lost');
  t.regex(evidence.copies[0], /last seen in log$/);
});

test('of several kills, the one after the removal of the value is shown, and it loses no call', async (t) => {
  const kills = [100, 200, 1000, 1300].map((at) => `{ at: ${at}, kill: db1, until: ${at + 10} }`);
  const { table, story, lostCalls } = await run(
    t,
    `${LOG_STORE} setTimeout(() => fs.ftruncateSync(log, 0), 750);`,
    kills,
  );
  t.is(story.fileCalls.length, 1);
  t.regex(story.fileCalls[0].title, /before its process ends at 10\d\d ms/);
  t.regex(table, /truncate \| log to 0 bytes/);
  t.is(lostCalls, undefined);
});

test('a host that stays down is explained by its lasting exit, and not by an earlier one', async (t) => {
  const store = `${LOG_STORE.replace("return 'error';", 'process.exit(1);')}
if (fs.existsSync('owner') && !fs.statSync('owner').size) { console.error('error: no owner'); process.exit(1); }
fs.writeFileSync('next', 'a'); fs.renameSync('next', 'owner'); fs.fsyncSync(fs.openSync('.', 'r'));`;
  const faults = `{ at: 200, disk: { host: db1, full: true }, until: 350 }, ${CRASH}`;
  const { steps, table } = await run(t, store, faults, 'recovery');
  t.regex(steps.join('\n'), /power fails on db1.*\n.*no owner/);
  t.regex(table, /write \| next, 1 byte \| LOST: the file was not synced/);
});

test('a host that stays down is also told from the power failure before its first exit', async (t) => {
  const store = `${withWrite("fs.appendFileSync('count', '+')")}
const isMarked = fs.existsSync('mark');
if (values.size > 0 && !isMarked) console.log('count is behind'), fs.writeFileSync('mark', '', { flush: true }), process.exit(1);
if (isMarked && fs.readFileSync('starts', { flag: 'a+' }).length) process.exit(2);
if (isMarked) fs.writeFileSync('starts', '+', { flush: true });`;
  const faults = `{ at: 200, crash: db1, unsynced: lost, until: 210 }, ${CRASH}`;
  t.regex(
    (await run(t, store, faults, 'recovery')).faults.join('\n'),
    /^2\d\d ms: power fails.*\n.* for the first time, and prints: count is behind\n10\d\d ms: power fails/,
  );
});
