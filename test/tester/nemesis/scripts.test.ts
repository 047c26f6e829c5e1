/** What each generator does to a cluster that reacts. */

import test from 'ava';
import { SwarmRandom } from '../../../src/scenario/faults/draw/swarm-random.ts';
import { withRoundsPlan } from '../../../src/tester/explore/search/rounds/plan.ts';
import { allowsProbes } from '../../../src/tester/nemesis/client.ts';
import { Interpreter } from '../../../src/tester/nemesis/interpreter.ts';
import { MomentWatch } from '../../../src/tester/nemesis/moments.ts';
import { allows, drawVictims, needsRest } from '../../../src/tester/nemesis/nemesis.ts';
import { isTried, mergeCrashPoints } from '../../../src/tester/nemesis/tried-points.ts';
import { findScripts } from '../../../src/tester/plan/scenario.ts';
import {
  APPEND,
  CATCH_UP,
  COMPACTION,
  FAILOVER,
  playMock,
  readCluster,
  START,
  TACTICS,
  toCall,
} from './mock-cluster.ts';

const playRow = (name, file) => playMock(readCluster(file).buildRow(name));
const listActs = ({ scenario }, kind) => scenario.acts.filter((act) => (act.operation ?? act).kind === kind);
const formatOutages = ({ outages }) =>
  outages.map(({ kind, hosts }) => `${kind} ${hosts.toSorted().join('')}`).join(', ');
const aim = (tactics, file) =>
  withRoundsPlan(readCluster(file).build(1), { kind: 'aimed', tactics: { ...TACTICS, ...tactics } });

test('the scripts of a scenario are plain data', (t) => {
  for (const scenario of [readCluster().buildRow('crash-all'), aim()]) {
    const roundLimits = JSON.parse(JSON.stringify(scenario.roundLimits));
    t.deepEqual(playMock({ ...scenario, roundLimits }).scenario.acts, playMock(scenario).scenario.acts);
  }
});

test('a target has the same size before and during a run', (t) => {
  const scenario = readCluster({ db: 'hosts: 5' }).buildRow('kill');
  const { nemesis } = new Interpreter(scenario);
  for (const [target, size] of Object.entries({ one: 1, leader: 1, minority: 2, majority: 3, all: 5 })) {
    t.is(drawVictims(target, scenario.roundLimits, new SwarmRandom(1)).hosts.length, size);
    t.is(nemesis.choose(target).length, size);
  }
  t.deepEqual([...nemesis.choose('all-but-leader'), ...nemesis.choose('leader')].sort(), [1, 2, 3, 4, 5]);
});

test('with majority: true, a host counts as failed for three failover times after its fault', (t) => {
  const { nemesis, context } = new Interpreter(readCluster({ swarm: 'majority: true' }).buildRow('kill'));
  nemesis.inject({ kind: 'kill' }, [1], 10);
  const permitAt = (tick) => {
    context.advance(tick);
    return nemesis.permit({ kind: 'kill' }, [2]);
  };
  t.deepEqual([permitAt(9 + 3 * FAILOVER), permitAt(10 + 3 * FAILOVER)], [[], [2]]);
});

test('a cluster rests before and after each fault that damages a disk', (t) => {
  const kill = { kind: 'kill' };
  for (const kind of ['lost', 'rot', 'older', 'copied', 'swapped'])
    t.true(needsRest({}, { kind }, kill) && needsRest({}, kill, { kind }), kind);
  t.false(needsRest({}, kill, kill));
});

for (const name of ['kill', 'crash', 'pause', 'partition'])
  test(`the row ${name} hits the leader at an acknowledgement, lets it fall far behind, and then hits the others`, (t) => {
    const {
      outages: [first],
      acknowledged,
      hits,
    } = playRow(name);
    t.like(first, { kind: name, hosts: [1], until: first.at + 3 * FAILOVER });
    t.true(acknowledged.some(({ tick, host }) => tick === first.at - 1 && host === 1));
    t.true(acknowledged.filter(({ tick }) => first.at < tick && tick < first.until).length > 128);
    t.deepEqual(hits.hitHosts.toSorted(), [1, 2, 3]);
  });

test('a host that is cut off gets writes, misses a deletion, and is read before it returns', (t) => {
  const run = playRow('partition', { baseline: { canDelete: true } });
  const [{ at, until }] = run.outages;
  t.true(listActs(run, 'put').some((act) => act.by === 1 && act.at === at));
  t.true(listActs(run, 'delete').some((act) => at < act.at && act.at < until));
  t.true(listActs(run, 'read').some((act) => act.by === 1 && act.at === until - FAILOVER / 8));
});

test('each new leader is cut off in turn, and counted', (t) => {
  const run = playRow('new-leaders');
  t.regex(formatOutages(run), /^partition 1, partition 2, partition 3, partition 1/);
  t.true(run.hits.takeovers > 3 && run.outages[1].until === run.outages[2].at);
});

test('when hosts fail in turn, a follower misses the last write, and the leader returns last', (t) => {
  const {
    outages: [all, early, other, late],
  } = playRow('kill-all');
  t.deepEqual([all.hosts, late.hosts], [[1, 2, 3], [1]]);
  t.true(early.at < late.at && other.at === late.at && other.until + FAILOVER < late.until);
});

test('full disks are followed by kills, and failed syncs by power failures', (t) => {
  t.regex(formatOutages(playRow('full-all')), /^(full 123, kill 123, ){2}full 23, kill/);
  t.regex(
    formatOutages(playRow('eio-all', { swarm: 'faults: [eio]' })),
    /^(eio 123, crash 123, ){2}eio 23, crash/,
  );
});

test('each point gets a power failure for each state of the disk, and a drawn one', (t) => {
  const run = playRow('crash-all', { db: 'hosts: 1' });
  for (const point of [APPEND, COMPACTION, START]) {
    const crashes = listActs(run, 'crash-at').filter(({ points }) => `${points}` === point);
    t.deepEqual(
      new Set(crashes.map(({ effect, unsynced = 'drawn' }) => `${effect} ${unsynced}`).sort()),
      new Set([
        'crash drawn',
        'crash lost',
        'crash metadata',
        'crash newest',
        ...(point === APPEND ? ['kill drawn'] : []),
      ]),
      point,
    );
  }
  t.deepEqual(run.hits.crashPoints.map(isTried), [true, true, true]);
  t.is(listActs(run, 'crash')[0].unsynced, 'lost');
});

const playDisk = (disk) => playMock(readCluster({ db: 'hosts: 1' }).buildRow('crash-all'), disk);

test('a state counts as tried only if the disk reports it', (t) => {
  const listTried = (loss) => playDisk({ loss }).hits.crashPoints.find(({ name }) => name === APPEND).tried;
  t.deepEqual(listTried({ forms: [] }), []);
  t.true(listTried({}).includes('delayed'));
  t.false(listTried({ keepsInherited: true }).includes('delayed'));
});

/** Returns what comes after each kill: another kill, or the state of a power failure. */
function listAfterKills(run) {
  const crashes = listActs(run, 'crash-at');
  return crashes
    .filter((_, index) => crashes[index - 1]?.effect === 'kill')
    .map(({ effect, unsynced }) => unsynced ?? effect);
}

test('two kills come before the power failure that keeps only the newest write', (t) => {
  t.deepEqual(listAfterKills(playDisk({})), ['kill', 'newest']);
});

test('if the next write has kept that of a killed process, a second power failure keeps neither', (t) => {
  const run = playDisk({ sharesBlocks: true });
  t.deepEqual(listAfterKills(run), ['kill', 'newest', 'metadata']);
  t.true(run.hits.crashPoints.find(({ name }) => name === APPEND).tried.includes('delayed'));
});

test('the keys of interrupted writes are read between a kill and the power failure that follows it', (t) => {
  const run = playDisk({});
  const kill = listActs(run, 'crash-at').find(({ effect }) => effect === 'kill');
  const { at: from } = run.outages.find(({ at }) => at > kill.at);
  const { at: until } = run.outages.find(({ at }) => at > from);
  const listKeys = (kind, isDue) =>
    listActs(run, kind).flatMap(({ at, operation }) => (isDue(at) ? operation.key : []));
  const read = listKeys('read', (at) => from < at && at < until);
  t.true(read.includes(listKeys('put', (at) => at < from).at(-1)));
});

test('the power fails again only if a recovery has left writes to a file of data unsynced', (t) => {
  const isCut = (...startPoints) =>
    listActs(playDisk({ startPoints }), 'crash').some(({ unsynced }) => unsynced === 'metadata');
  t.deepEqual(
    [isCut('sync db', 'write db'), isCut('write db', 'sync db'), isCut('write pid')],
    [true, false, false],
  );
});

test('keys are overwritten after a crash, and the third run has no hot keys while an unlink is left', (t) => {
  const listPuts = (attempt, name) => {
    const cluster = readCluster({ db: 'hosts: 1' });
    const crashPoints = [{ ...toCall(name), passes: 1, tried: [], crashCount: 0 }];
    const plan = { name: 'kill-all', attempt, crashPoints };
    return listActs(playMock(cluster.build(1, { kinds: ['kill'], actions: [], plan })), 'put');
  };
  const isHot = (puts) => 2 * new Set(puts.map(({ operation }) => operation.key)).size < puts.length;
  t.deepEqual([listPuts(2, 'unlink a'), listPuts(1, 'unlink a'), listPuts(2, 'create a')].map(isHot), [
    false,
    true,
    true,
  ]);
  const run = playRow('kill-all', { db: 'hosts: 1' });
  const isWrittenAround = (write) =>
    listActs(run, 'put').some(
      ({ at, operation }) =>
        operation.key === write.operation.key &&
        run.outages.some((one) => write.at + 20 < one.at && one.until + 20 < at),
    );
  t.true(listActs(run, 'put').some(isWrittenAround));
});

test('if no point is reached soon after a kill, the host restarts once an old key has been changed', (t) => {
  const run = playMock(readCluster({ db: 'hosts: 1' }).buildRow('kill-all'), { compactionWrites: 100 });
  const restarts = listActs(run, 'kill').filter(({ at }) => at > listActs(run, 'crash-at')[0].at);
  const crash = run.outages.findLast(({ at }) => at < restarts[0].at);
  const listKeys = (from, until) =>
    run.acknowledged.flatMap(({ tick, key }) => (from < tick && tick < until ? key : []));
  const [before, after] = [listKeys(0, crash.at), listKeys(crash.until, restarts[0].at)];
  t.true(after.some((key) => key.endsWith('p') && before.includes(key)));
  t.true(after.length < 60, `${after.length} writes`);
});

test('kills reach the points of a start and of catching up, and a last restart follows them', (t) => {
  const run = playRow('kill-all');
  const kills = listActs(run, 'crash-at');
  t.deepEqual(
    new Set(kills.map(({ points }) => `${points}`).sort()),
    new Set([CATCH_UP, COMPACTION, START, APPEND]),
  );
  t.true(kills.every(({ effect, hosts }) => effect === 'kill' && hosts.numbers.length === 3));
  t.true(listActs(run, 'kill').at(-1).at > kills.at(-1).at);
});

test('a point is tried once its runs together have had all forms of a power failure', (t) => {
  const isDone = (...forms) =>
    mergeCrashPoints(forms.map((form) => ({ name: 'a', tried: [form] }))).every(isTried);
  t.deepEqual(
    [isDone('lost', 'metadata', 'newest'), isDone('drawn'), isDone('lost', 'metadata', 'newest', 'drawn')],
    [false, false, true],
  );
});

test('aimed faults answer only the moments that they aim at', (t) => {
  const label = 'prints "leads since #"';
  const { outages, moments } = playMock(aim({ aims: [label], answerPercent: 100 }));
  t.deepEqual(new Set(outages.flatMap(({ cause }) => cause?.label ?? [])), new Set([label]));
  t.true(moments.some((moment) => moment.label !== label));
});

test('messages to peers and changes of files are rare moments, unless the host has lately had the same', (t) => {
  const watch = new MomentWatch({ servers: [1, 2], failoverTicks: 10 }, 3);
  const take = () =>
    watch
      .take()
      .map(({ label }) => label)
      .join();
  const send = (host, connection) =>
    watch.record({ kind: 'write', host, connection, bytes: 'vote 7' }) ?? take();
  const change = (kind, host = 1) => watch.disks.record({ kind, host, path: 'log' }) ?? take();
  for (const host of [1, 3]) watch.record({ kind: 'connect', host, server: 2, connection: host });
  take();
  t.deepEqual(
    [send(2, 3), send(2, 1), take(), send(2, 1), take(), take(), send(2, 1)],
    ['', 'sends "vote #"', '', '', '', '', 'sends "vote #"'],
  );
  t.deepEqual(
    [change('sync'), change('unlink'), change('durable'), change('sync', 3)],
    ['syncs log', 'deletes log', '', ''],
  );
  t.is(watch.findBusiest([1, 2]), 2);
});

test('majority: true allows only the targets that leave a majority, and nothing allows a death for good', (t) => {
  const isAllowed = (target, form) =>
    allows({ kinds: ['crash'], keepsMajority: true }, { kind: 'crash', target, form });
  t.deepEqual(
    ['one', 'leader', 'minority', 'majority', 'all-but-leader', 'all'].filter((one) => isAllowed(one)),
    ['one', 'leader', 'minority'],
  );
  t.false(isAllowed('one', 'forever'));
});

test('no extra request goes to transactions, to keys with owners, or into a stated pace', (t) => {
  const { workload } = readCluster().build(1);
  t.deepEqual(
    [{}, { kind: 'bank' }, { coordinator: 'owner' }].map((more) => allowsProbes({ ...workload, ...more })),
    [true, false, false],
  );
  t.like(readCluster({ load: 'think: 50' }).build(1).roundLimits, {
    hasDefaultPace: false,
    busy: { hasBursts: false },
  });
});

test('every row can be played with a workload of calls, and adds no request', (t) => {
  const { rows, buildRow } = readCluster({ load: 'kind: bank, adapter: a.js' });
  for (const { name } of rows) t.deepEqual(listActs(playMock(buildRow(name)), 'put'), [], name);
});

test('around a timer, bursts stand in for a load that allows no extra client', (t) => {
  const plan = { name: 'kill-all', attempt: 1, rare: { kind: 'kill', ticks: 1000 }, crashPoints: [] };
  for (const file of [{ load: 'once: 0, every: 100' }, { load: 'once: 0', swarm: 'busy: false' }]) {
    const scenario = readCluster(file).build(1, { kinds: ['kill'], actions: [], keepsMajority: false, plan });
    t.true(listActs(playMock(scenario), 'burst').length > 0);
  }
});

test('under a wrong clock, another host overwrites the keys of the load, unless each has a single writer', (t) => {
  const scenario = readCluster({ baseline: { norm: { overwrites: true } } }).buildRow('skew');
  const overwrites = (singleWriter) =>
    listActs(playMock({ ...scenario, workload: { ...scenario.workload, singleWriter } }), 'put').some(
      ({ operation }) => operation.key === 'k1',
    );
  t.deepEqual([overwrites(false), overwrites(true)], [true, false]);
});

test('a row keeps only the requests that its file lists before any fault', (t) => {
  const put = (at) => `{ at: ${at}, operation: { put: a, value: b, workload: true } }`;
  const { acts } = readCluster({
    rest: `faults: [${put(1)}, { at: 2, kill: db1, until: 3 }, ${put(4)}]`,
  }).buildRow('pause');
  t.deepEqual(
    acts.map(({ kind }) => kind),
    ['request', 'heal'],
  );
});

test('rounds keep a stated loss of packets, and a quiet mixture has no busy machine', (t) => {
  const listPlanned = (loss) => readCluster({ rest: `network: { loss: ${loss} }` }).build(1).acts;
  t.notDeepEqual(listPlanned(0.1), listPlanned(0));
  t.is(readCluster().build(1, { kinds: ['kill'], actions: [], isQuiet: true }).roundLimits.busy, undefined);
});

test('a store that its baseline cannot use gets no script', (t) => {
  t.is(findScripts({ ...readCluster().buildRow('kill'), baseline: { obstacle: {} } }), undefined);
});

test('a leader that goes on serving while it is cut off has not been replaced', (t) => {
  const scenario = readCluster({ baseline: { norm: { writing: 1 } } }).buildRow('new-leaders');
  const interpreter = new Interpreter(scenario);
  const { context, nemesis } = interpreter;
  for (let request = 0; nemesis.outages.length < 2 && request < scenario.heal.at; request += 1) {
    context.addEvent({ kind: 'requested', request, operation: { kind: 'put', key: 'a' } });
    context.addEvent({ kind: 'replied', request, node: 1, outcome: { kind: 'ok' } });
    interpreter.improvise(request);
  }
  t.is(interpreter.played.hits.takeovers, 0);
});

test('a point counts only after the first write, and not on a spared host', (t) => {
  const { context, crashPoints } = new Interpreter(
    readCluster({ others: 'dns: { command: a, spared: true }' }).buildRow('kill-all'),
  );
  crashPoints.addPass(1, toCall('early'));
  context.lastWrite = { number: 1 };
  crashPoints.addPass(4, toCall('spared'));
  crashPoints.addPass(1, toCall(APPEND));
  t.deepEqual([...crashPoints.points.keys()], [APPEND]);
});

test('a point is one of the recovery only if no run has passed it under load', (t) => {
  const points = [true, false].map((is) => ({
    name: 'a',
    tried: [],
    passes: is ? 1 : 5,
    isOfRecovery: is,
    isOfShutdown: is,
    crashCount: is ? 0 : 2,
    hasStoppedAll: !is,
  }));
  for (const all of [points, points.toReversed()]) t.deepEqual(mergeCrashPoints(all), [points[1]]);
});
