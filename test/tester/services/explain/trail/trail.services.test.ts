import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { must } from '../../../../../src/base/lib/assert.ts';
import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import { identifyRun } from '../../../../../src/runner/explain/identity/failures.ts';
import { chooseRowToExplain, recordRun } from '../../../../../src/runner/explain/recording.ts';
import { explainFailure } from '../../../../../src/runner/explain/story.ts';
import { formatScenario } from '../../../../../src/runner/open/parse/format-scenario.ts';
import { runTestcase } from '../../../../../src/runner/open/run-testcase.ts';
import { PLAIN } from '../../../../../src/runner/report/terminal/paint.ts';
import { formatWitnesses } from '../../../../../src/runner/report/terminal/verdicts.ts';
import { createWording } from '../../../../../src/runner/run/create-wording.ts';
import { runAndJudge } from '../../../../../src/runner/run/judge-run.ts';
import { simulate } from '../../../../../src/runner/run/simulate.ts';
import { shrinkFailure } from '../../../../../src/runner/search/sweep/shrink-run.ts';
import { listDroppedLines } from '../../../../../src/tester/services/explain/host-log.ts';
import { DiskRecorder } from '../../../../../src/tester/services/explain/trail/disk-recorder.ts';
import { followValue } from '../../../../../src/tester/services/explain/trail/trail.ts';
import type { Change } from '../../../../../src/tester/services/kernel/disk/change.ts';
import { DiskReporter } from '../../../../../src/tester/services/kernel/disk/disk-reporter.ts';
import { needs } from '../../../../needs.ts';
import { TRACER } from '../../../tracer.ts';
import { testTraced } from '../../hosting/run-project.ts';
import {
  CLUSTER_FILES,
  formatCluster,
  loadCluster,
  POWER_FAILURE,
  runCluster,
} from '../../hosting/small-cluster.ts';

const NO_SYNC = 'NO_SYNC: db1 db2 db3';

function record(t: ExecutionContext, text: string, files = {}) {
  const scenario = loadCluster(t, text, files).build(1);
  return runInMacrotask(() => recordRun(scenario));
}

async function tell(t: ExecutionContext, text: string, files = {}) {
  const recording = await record(t, text, files);
  const row = must(chooseRowToExplain(recording.judged), 'a failure');
  return explainFailure(recording, row, must(row.witness, 'a witness'))
    .lines.map((line) => line.text)
    .join('\n');
}

/** Returns what the store says that it has done with the values of the load, and what their trails say. */
async function compare(t: ExecutionContext, env: string, program?: string) {
  const recording = await record(t, formatCluster(`NO_SYNC: db3, ${env}`, '', program));
  t.is(recording.digest, (await runInMacrotask(() => runAndJudge(recording.scenario))).digest);
  const said = recording.events.flatMap((event) =>
    event.kind === 'noted' && event.note.kind === 'said' && / [a-z]{14}$/.test(event.note.text)
      ? [`${event.node} ${event.note.text}`]
      : [],
  );
  const seen = [...new Set(said.map((line) => line.slice(-14)))].flatMap((value) =>
    must(followValue(recording, value), 'a trail').flatMap((one) => {
      if (one.kind === 'sent') return one.received && one.to <= 3 ? [`${one.to} received ${value}`] : [];
      return one.kind === 'sync-began' ? [] : [`${one.host} ${one.kind} ${value}`];
    }),
  );
  t.true(said.length > 50);
  return { said: [...new Set(said)].sort(), seen: [...new Set(seen)].sort() };
}

for (const encoding of ['utf8', 'base64', 'hex'])
  test(`the trail has just what a store has received, written and synced in ${encoding}`, async (t) => {
    const { said, seen } = await compare(t, `ENCODING: ${encoding}`);
    t.deepEqual(seen, said);
  });

testTraced('the trail has just what a real program has received, written and synced', async (t) => {
  const { said, seen } = await compare(t, '', 'command: node store.js');
  t.deepEqual(seen, said);
});

test('of a store that compresses, the story says only that the value was not seen', async (t) => {
  const env = 'COMPRESS: 1, ENCODING: base64';
  const { said, seen } = await compare(t, env);
  t.deepEqual(
    seen,
    said.filter((line) => line.startsWith('1 received')),
  );
  const story = await tell(t, formatCluster(`${env}, ${NO_SYNC}`));
  t.regex(story, /it was not seen in any file, and it was not seen on db2 or db3/);
  t.regex(story, /loses \d+ bytes of data\.log/);
  t.notRegex(story, /not sent|never|without a sync|held it/);
});

test('the story of a missing sync names the file, and the power failure that drops it', async (t) => {
  const story = await tell(t, formatCluster(NO_SYNC));
  t.regex(
    story,
    /db1 receives it from the client\ndb1 writes it to data\.log, without a sync\ndb1 acknowledges it.*\ndb2 and db3 receive it from db1.*\n/,
  );
  t.regex(
    story,
    /power fails on db1, db2 and db3 .* \d+ bytes of data\.log, which held it.*\na read of k\d+ at db1, db2 and db3 finds no value$/,
  );
});

needs(TRACER, 'python3').test('a value is found in a mapped file', async (t) => {
  const store = `
import json, mmap, os, socket
file = os.open('pages', os.O_RDWR | os.O_CREAT); os.ftruncate(file, 65536); os.fsync(file)
pages, values, server = mmap.mmap(file, 0), {}, socket.create_server(('', 80))
while True:
    client, _ = server.accept()
    request = json.loads(client.makefile().readline())
    if 'value' in request:
        values[request['key']] = request['value']; pages.write(request['value'].encode())
    client.sendall(json.dumps({'value': values.get(request['key'])}).encode()); client.close()`;
  const text = formatCluster('', POWER_FAILURE, 'command: python3 store.py').replace('hosts: 3', 'hosts: 1');
  t.regex(
    await tell(t, text, { 'store.py': store }),
    /db1 writes it to pages through a mapping, at an unknown time up to now, without a sync\ndb1 acknowledges.*\n.*db1 loses 4 kB of pages, which held it/,
  );
});

test('a stale read shows the partition that has kept the value from its host', async (t) => {
  const rest =
    'faults: [{ at: 0, partition: [[db3], [db1, db2]], until: 1900 }]\nexpect: { register: linearizable }';
  const story = await tell(
    t,
    formatCluster('LAG: 20', rest).replace('once: 2/3', 'once: 0, keys: 1, clients: 1'),
  );
  t.regex(story, /^partition: db3 cut off from db1 and db2 until/m);
  t.regex(story, /at db3 finds no value; the written value was not seen on db3$/);
});

for (const [title, pauses] of [
  ['few', []],
  ['many', [10, 20, 30, 40, 50].map((at) => `{ at: ${at}, pause: db3, until: ${at + 5} },`)],
] as const)
  test(`among ${title} faults, a story tells a wrong clock that has ended before the write`, async (t) => {
    const earlier = `{ at: 1, clock: { host: db2, offset: 9000 }, until: 5 }, { at: 6, pause: db2, until: 9 },`;
    const text = formatCluster(NO_SYNC, POWER_FAILURE.replace('[', `[${earlier}${pauses.join('')}`));
    const story = await tell(t, text.replace('every: 200', '$&, start: 100'));
    t.regex(story, /^the clock of db2 is 9000 ms ahead until/);
    t.is(story.includes('db2 is paused'), pauses.length === 0);
  });

test('a sync that completes while the reply is under way comes after the acknowledgement', async (t) => {
  const store = CLUSTER_FILES['store.js']
    .replace('{ fs.fsyncSync(log);', '{ setTimeout(fs.fsyncSync, 2, log);')
    .replace('entries.push(entry);', '');
  const text = formatCluster('', 'network: { latency: 50 }\nbaseline: false').replace('hosts: 3', 'hosts: 1');
  t.regex(
    await tell(t, text, { 'store.js': store }),
    /writes it to data\.log\n.*acknowledges it; by then no copy of it was seen to be synced\n.*completes a sync/,
  );
});

test('a witness names the host that has replied, and none if the traffic does not tell', async (t) => {
  const formatWitness = async (then: string) => {
    const client = `const ask = (message) => require('./ask.js')('db1', message).then(${then});
      exports.read = ({ key }) => ask({ key });
      exports.put = ({ key, value }) => ask({ key, value });`;
    const { judged, scenario } = await runCluster(t, formatCluster(NO_SYNC), { 'client.js': client });
    return new Set(formatWitnesses(judged.rows, PLAIN, createWording(scenario)).join().match(/db\d/g));
  };
  t.deepEqual(await formatWitness('({ value }) => value'), new Set(['db1']));
  t.deepEqual(
    await formatWitness('({ value }) => new Promise((resolve) => setTimeout(resolve, 5, value))'),
    new Set(),
  );
});

test('the folder of a run has the log of each host, with its times, losses and restarts', async (t) => {
  const testcase = loadCluster(t, formatCluster(NO_SYNC));
  const folder = join(dirname(testcase.file), 'out');
  await runInMacrotask(() => runTestcase({ testcase, scenario: testcase.build(1), folder }));
  t.regex(
    readFileSync(join(folder, 'db2.log'), 'utf8'),
    /\d+ ms \| written \w+\n +10\d\d ms \* the power failure drops \d+ bytes of data\.log\n.*\n +11\d\d ms \* starts\n/,
  );
});

async function shrinkToTexts(t: ExecutionContext, text: string, files = {}) {
  const testcase = loadCluster(t, text, files);
  const texts: string[] = [];
  const shrunk = await runInMacrotask(() => {
    const options = { runs: 10, onText: (saved: string) => texts.push(saved) };
    const { scenario, failures } = identifyRun(testcase.build(2));
    return shrinkFailure({ ...testcase, scenario }, must(failures[0], 'a failure'), testcase.file, options);
  });
  t.is(texts.at(-1), shrunk.text);
  return { ...shrunk, texts };
}

test('shrinking leaves one round in its first step, and each saved result fails without a swarm', async (t) => {
  const text = `services: { db: { file: store.js, hosts: 3, port: 80, env: { ${NO_SYNC} } } }\nworkload: { adapter: client.js }\nswarm: { rounds: 5, failover: 300 }\nrecovery: 6000`;
  const { texts, before, after } = await shrinkToTexts(t, text);
  t.true(before.faults >= 6 && after.faults <= 2);
  t.true((texts[1]?.match(/^ {2}- \{/gm)?.length ?? 9) <= 2);
  for (const saved of texts.slice(1)) {
    t.notRegex(saved, /swarm/);
    t.regex((await runCluster(t, saved, {}, 2)).unmet, /^acknowledged-writes broken/);
  }
});

test('a run that ends with its client can be written down after its heal is removed', async (t) => {
  const text = `services: { db: { file: store.js, port: 80 } }\nclients: { user: { file: user.js } }\ntimeFrom: ready\nheal: 3000`;
  const { scenario } = await shrinkToTexts(t, text, { 'user.js': 'process.exit(1);' });
  t.notRegex(formatScenario(scenario), /heal/);
});

/** Tells the failure of a store that saves all of its data for each write, and never loads it. */
function tellRewrites(t: ExecutionContext, save: string, faults: string) {
  const store = `const fs = require('node:fs'), data = {};
    require('node:net').createServer((socket) => socket.on('data', (line) => {
      const { key, value } = JSON.parse(line);
      if (value) { data[key] = value; const text = JSON.stringify(data); ${save} }
      socket.end(JSON.stringify({ value: data[key] }));
    })).listen(80);`;
  return tell(
    t,
    formatCluster('', `network: { reads: whole }\n${faults}`)
      .replace('hosts: 3', 'hosts: 1')
      .replace('once: 2/3', 'once: 1, reads: 0, clients: 1'),
    { 'store.js': store },
  );
}

test('a file that is written anew with the value has not lost it', async (t) => {
  const story = await tellRewrites(t, "fs.writeFileSync('all', text, { flush: true });", POWER_FAILURE);
  t.regex(
    story,
    /completes a sync of all\n.*acknowledges.*\npower fails.*no written data\ndb1 truncates all, which held it\n/,
  );
});

test('a rename that is not synced is named as the loss', async (t) => {
  const save = "fs.writeFileSync('next', text, { flush: true }); fs.renameSync('next', 'all');";
  const story = await tellRewrites(t, save, 'faults: [{ at: 100, crash: all, unsynced: lost, until: 150 }]');
  t.regex(
    story,
    /db1 renames a file that holds it to all\n.*\npower fails.* loses the unsynced rename to all, which held it\na read/,
  );
});

test('a host that does not start again is quoted from its error on, although a long stack trace follows', async (t) => {
  const story = await tell(t, formatCluster('PANICS: 1', 'faults: [{ at: 500, kill: db3, until: 600 }]'));
  t.regex(story, /db3 prints: panic: EOF\ndb3 prints: +errors\.go:114\n/);
});

test('the story of a failed start has the power failure before the first exit, and no harmless fault', async (t) => {
  const store = `${CLUSTER_FILES['store.js']}
    if (fs.existsSync('term') && fs.readFileSync('term', 'utf8') === '') { console.log('empty at', Date.now()); process.exit(1); }
    setTimeout(() => { fs.writeFileSync('term', '2'); fs.fsyncSync(fs.openSync('.', 'r')); }, 700);`;
  const faults = `baseline: false
faults: [{ at: 50, kill: db2, until: 60 }, { at: 900, crash: db2, unsynced: lost, until: 950 }, { at: 1500, crash: db2, until: 1600 }]`;
  const story = await tell(t, formatCluster('', faults).replace('heal: 2000', 'heal: 9500'), {
    'store.js': store,
  });
  t.regex(story, /the last success: .* to db2/);
  t.regex(
    story,
    /power fails on db2 until 9\d\d ms; db2 loses 1 byte of term\ndb2 prints: empty at \d+\ndb2 exits with code 1; .* \d+ more times$/,
  );
  t.notRegex(story, /process of db2/);
});

test('the story of starts that take long to fail has the kill before them', async (t) => {
  const store = `if (require('node:fs').existsSync('started')) setTimeout(() => process.exit(1), 5500);
    else { ${CLUSTER_FILES['store.js']} }`;
  const text = formatCluster('', 'baseline: false\nfaults: [{ at: 500, kill: db3, until: 600 }]');
  t.regex(await tell(t, text, { 'store.js': store }), /the process of db3 ends; the restart is at 6\d\d ms/);
});

test('the story of refused writes leads from the last accepted one to the first error', async (t) => {
  const story = await tell(
    t,
    formatCluster('REFUSES: writes', 'faults: [{ at: 500, kill: db1, until: 550 }]'),
  );
  t.regex(
    story,
    /^the last success: a client sends put .*\nthe process of db1 ends.*\nthe first error: .* put .*\nthe last of \d+ errors.*$/,
  );
});

test('the few faults after the first error are told before the output of hosts', async (t) => {
  const noise = `for (const word of ['disk', 'peer', 'term']) setTimeout(() => isRestarted && console.log('error: ' + word + ' failed '.repeat(20)), 30);`;
  const pauses = [510, 520, 530, 1100, 1200, 1300, 1400, 1500].map(
    (at) => `{ at: ${at}, pause: db3, until: ${at + 5} }`,
  );
  const text = formatCluster('REFUSES: writes', `faults: [{ at: 500, kill: db1, until: 550 }, ${pauses}]`);
  const story = await tell(t, text, { 'store.js': CLUSTER_FILES['store.js'] + noise });
  t.is(story.match(/db3 is paused/g)?.length, pauses.length, story);
});

for (const kind of ['set', 'queue', 'list-append'])
  test(`a lost element of the workload ${kind} has a trail`, async (t) => {
    const store = `const lists = {};
      require('node:net').createServer((socket) => socket.on('data', (line) => socket.end(JSON.stringify(JSON.parse(line).map(([verb, key, value]) => {
        const list = (lists[key] ??= []);
        if (verb !== 'append') return [verb, key, verb === 'r' ? [...list] : list.shift()];
        list.push(value);
        require('node:fs').appendFileSync('lists', key + '=' + list + ';');
        return [verb, key, value];
      }))))).listen(80);`;
    const client = `const ask = (...steps) => require('./ask.js')('db1', steps);
      exports.txn = ({ steps }) => ask(...steps);
      exports.add = exports.enqueue = ({ key, value }) => ask(['append', key, value]);
      exports.members = async ({ key }) => (await ask(['r', key]))[0][2];
      exports.dequeue = async ({ key }) => (await ask(['take', key]))[0][2];`;
    const text = formatCluster('', `network: { reads: whole }\nbaseline: false\n${POWER_FAILURE}`)
      .replace('hosts: 3', 'hosts: 1')
      .replace('once:', `kind: ${kind}, once:`);
    t.regex(
      await tell(t, text, { 'store.js': store, 'client.js': client }),
      /db1 writes it to lists, without a sync\ndb1 acknowledges it.*\npower fails.*which held it/,
    );
  });

test('the same fault of several disks is one step', async (t) => {
  const faults = POWER_FAILURE.replace('[', '[{ at: 1, disk: { host: all, slow: 5 }, until: 900 }, ');
  t.regex(await tell(t, formatCluster(NO_SYNC, faults)), /^the disks of db1, db2 and db3 are slow /);
});

test('a value that was removed before its acknowledgement is not said to be on a disk', async (t) => {
  const store = CLUSTER_FILES['store.js']
    .replace('entries.push(entry);', '$& fs.ftruncateSync(log, 0); fs.fsyncSync(log);')
    .replace('socket.end(JSON', 'setTimeout((reply) => socket.end(reply), 9, JSON');
  t.regex(
    await tell(t, formatCluster('').replace('hosts: 3', 'hosts: 1'), { 'store.js': store }),
    /db1 truncates data\.log.*\ndb1 acknowledges it; by then it was no longer seen in any file/,
  );
});

testTraced('the log of a host says when a power failure has left zeros', async (t) => {
  const faults = Array.from({ length: 40 }, (_, n) => n + 1).map((n) => ({
    at: n * 6000,
    until: n * 6000 + 10,
    crash: 'db1',
  }));
  const command = "sh -c 'echo a >log; sync; seq 5000 >>log; sleep 99'";
  const scenario = loadCluster(t, JSON.stringify({ services: { db: { command } }, faults, end: 250_000 }));
  const disks = new DiskRecorder([]);
  const observer = { record: () => {}, findsOrigins: false, disks };
  await runInMacrotask(() => simulate(scenario.build(1), { sockets: observer }));
  const log = disks.events
    .flatMap(listDroppedLines)
    .map(({ text }) => `${text}\n`)
    .join('');
  t.regex(log, /drops 24 kB of log\n/);
  t.regex(log, /log keeps a new size with zeros at its end, as observed on ext4/);
  t.regex(log, /log has zeros before a later append/);
});

testTraced('a trail says that a full disk has cut a write short', async (t) => {
  const store = CLUSTER_FILES['store.js'].replace(
    'fs.writeSync(log, part)',
    `fs.writeSync(fs.openSync('room', 'r+'), line.padEnd(5000))`,
  );
  const faults = POWER_FAILURE.replace('[', '[{ at: 0, disk: { host: db1, full: true } }, ');
  const text = formatCluster(NO_SYNC, faults, 'command: node store.js').replace('hosts: 3', 'hosts: 1');
  t.regex(
    await tell(t, text, { 'store.js': store, room: ' ' }),
    /writes it to room, without a sync; the full disk cuts that write short/,
  );
});

test('a change that has survived is not given as the cause of a loss', (t) => {
  const disks = new DiskRecorder([]);
  const rename: Change = { kind: 'rename', inode: 1, folder: 2, toFolder: 2 };
  const causes = new Map<Change, 'data-only' | undefined>([[rename, 'data-only']]);
  causes.set({ kind: 'write', inode: 1, offset: 0, length: 2 }, undefined);
  const reporter = new DiskReporter({ now: 0, host: 1 }, disks, { getPath: () => 'a', readBytes: () => '' });
  reporter.reportPowerFailure(causes, [{ change: rename }]);
  t.is(disks.events.flatMap(listDroppedLines)[0]?.text, 'the power failure drops 2 bytes of a');
});
