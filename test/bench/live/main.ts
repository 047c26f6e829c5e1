import { mkdirSync, writeFileSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { repositoryRoot } from '../../tidy/repository.ts';
import type { Contestant } from './contestant.ts';
import { BUNDLE, CONTESTANTS, type ContestantName, openBare, openOrrery } from './contestants.ts';
import { type DiskUse, measureDiskUse } from './disk-use.ts';
import { type Kill, measureKills } from './kill.ts';
import { LoadProcess } from './load-process.ts';
import { compareReadsOfManyKeys } from './many-keys.ts';
import { measureOpenLoops, type OpenLoop } from './overload.ts';
import { measureRates, type Rate } from './rates.ts';
import { compareRates, compareRingChanges } from './released.ts';
import { measureRingChanges, type RingChange } from './ring-change.ts';
import { measureScale, SCALE_PARTS, type ScaleResults } from './scale/scale.ts';
import { listScaleTargets } from './scale/targets.ts';
import { measureSingleTimes, measureWatchedPuts, type SingleTime } from './single-times.ts';
import { type Soak, soak } from './soak.ts';
import * as table from './table.ts';
import { isMet, listTargets, type Results } from './targets.ts';
import { measureTransactions, type TransactionFigures } from './transactions.ts';
import { compareWithEtcd, type EtcdComparison } from './versus-etcd.ts';
import { playYear } from './year/year.ts';

const HELP = `make bench-live BENCH='…': a cluster of three beside what else is there, in one run

--only memory,log     contestants: ${Object.keys(CONTESTANTS).join(', ')}
--parts rates          parts: rates, times, txn, etcd, kill, open, soak, ring, disk; year, by itself;
                       released-rates, released-ring, many-keys and scale, beside the last release, which is built from git
--workloads lock       of the part etcd: those whose name matches
--connections 50,200   of the closed loops
--rounds 3 --seconds 2 how often each is measured in turn with the bare server, and how long
--soak 1h              s, m or h
--keys 100000,1000000  how many the cluster holds in the parts ring and scale; each 5000 or more
--for 2h               how long the year lasts: s, m or h
--node-flags=…         of our nodes, such as --cpu-prof; they are then measured by rates only

Of the part scale, which also takes --keys and --rounds:
--scale load,polling  its own parts: ${SCALE_PARTS.join(', ')}
--clients 1000        each with one connection
--requests 30000      of one verb in one round
--lasting 5m          how long the cluster with the most keys is under load: s, m or h
--largest 5000000     keys of the single node
--tombstones 100000   before the key that is polled
`;
const { values: options } = parseArgs({
  options: {
    connections: { type: 'string', default: '50,200,1000' },
    workloads: { type: 'string', default: '' },
    seconds: { type: 'string', default: '2' },
    rounds: { type: 'string', default: '3' },
    only: { type: 'string', default: Object.keys(CONTESTANTS).join() },
    parts: { type: 'string', default: 'rates,times,txn,etcd,kill,open,soak,ring,disk' },
    keys: { type: 'string', default: '100000,1000000' },
    soak: { type: 'string', default: '30s' },
    for: { type: 'string', default: '10m' },
    scale: { type: 'string', default: SCALE_PARTS.join() },
    clients: { type: 'string', default: '1000' },
    requests: { type: 'string', default: '30000' },
    lasting: { type: 'string', default: '5m' },
    largest: { type: 'string', default: '5000000' },
    tombstones: { type: 'string', default: '100000' },
    'node-flags': { type: 'string', default: '' },
    help: { type: 'boolean', default: false },
  },
});

const nodeFlags = options['node-flags'].split(' ').filter((flag) => flag !== '');
const parts = options.parts.split(',');
const keyCounts = options.keys.split(',').map(Number);
const measuredMs = 1_000 * Number(options.seconds);
const ratePlan = {
  connections: options.connections.split(',').map(Number),
  rounds: Number(options.rounds),
  measuredMs,
};
const load = new LoadProcess();
const rates: Rate[] = [];
const times: SingleTime[] = [];
const transactions: TransactionFigures[] = [];
const etcdComparisons: EtcdComparison[] = [];
const kills: Kill[] = [];
const loops: OpenLoop[] = [];
const soaks: Soak[] = [];
const ringChanges: RingChange[] = [];
const diskUses: DiskUse[] = [];
const releasedRates: Rate[] = [];
const releasedRingChanges: RingChange[] = [];

if (options.help) print(HELP);
else if (parts.includes('year'))
  process.exitCode = (await playYear(parseSeconds(options.for), print)) ? 0 : 1;
else await measureAll();
load.close();

async function measureAll(): Promise<void> {
  const names = options.only.split(',').map(parseName);
  // The load generator speaks no gRPC, and etcd's JSON gateway would understate etcd.
  const loadedNames = names.filter((name) => !name.startsWith('etcd'));
  if (parts.includes('rates')) await printTable(table.HEADERS.rates, loadedNames, addRates);
  if (parts.includes('times')) await printTable(table.HEADERS.times, loadedNames, addTimes);
  if (parts.includes('txn'))
    await printTable(
      table.HEADERS.transactions,
      names.filter((name) => /memory|log|etcd/.test(name)),
      async (contestant) =>
        addRow(transactions, await measureTransactions(contestant, 2 * measuredMs), table.transactionLine),
    );
  if (parts.includes('etcd') && names.includes('etcd'))
    await printTable(table.HEADERS.etcd, ['etcd'], addEtcdComparisons);
  if (parts.includes('kill')) {
    print(`\n${table.HEADERS.kills}`);
    for (const name of names)
      if (/memory|etcd$/.test(name))
        for await (const kill of measureKills(CONTESTANTS[name], load)) addRow(kills, kill, table.killLine);
  }
  const orreryNames = names.filter((name) => name === 'memory' || name === 'log');
  if (parts.includes('open')) await printTable(table.HEADERS.loops, orreryNames, addOpenLoops);
  if (parts.includes('soak'))
    await printTable(table.HEADERS.soaks, orreryNames, async (contestant) =>
      addRow(soaks, await soak(contestant, load, parseSeconds(options.soak)), table.soakLine),
    );
  if (parts.includes('ring') && names.includes('log')) {
    print(`\n${table.HEADERS.ringChanges}`);
    for (const keyCount of keyCounts)
      for await (const change of measureRingChanges(BUNDLE, keyCount, load))
        addRow(ringChanges, change, table.ringChangeLine);
  }
  if (parts.includes('disk') && names.includes('log'))
    await printTable(table.HEADERS.diskUses, ['log'], async (contestant) => {
      for await (const use of measureDiskUse(contestant)) addRow(diskUses, use, table.diskUseLine);
    });
  if (parts.includes('released-rates')) {
    print(`\n${table.HEADERS.releasedRates}`);
    for (const storage of orreryNames)
      for await (const rate of compareRates(storage, load, ratePlan))
        addRow(releasedRates, rate, table.rateLine);
  }
  if (parts.includes('released-ring')) {
    print(`\n${table.HEADERS.ringChanges}`);
    for await (const change of compareRingChanges(Math.min(...keyCounts), load))
      addRow(releasedRingChanges, change, table.ringChangeLine);
  }
  if (parts.includes('many-keys')) for await (const line of compareReadsOfManyKeys()) print(line);
  const scalePlan = {
    parts: parts.includes('scale') ? options.scale.split(',') : [],
    keyCounts,
    rounds: ratePlan.rounds,
    clients: Number(options.clients),
    requests: Number(options.requests),
    lastingMs: 1_000 * parseSeconds(options.lasting),
    largestKeyCount: Number(options.largest),
    tombstoneCount: Number(options.tombstones),
  };
  const scale = await measureScale(scalePlan, load, print);
  report({
    rates,
    times,
    transactions,
    etcdComparisons,
    kills,
    loops,
    soaks,
    ringChanges,
    diskUses,
    releasedRates,
    releasedRingChanges,
    scale,
  });
}

/** Prints a table: starts, measures and stops one contestant after the other. */
async function printTable(
  head: string,
  names: readonly ContestantName[],
  measure: (contestant: Contestant) => Promise<void>,
): Promise<void> {
  print(`\n${head}`);
  for (const name of names) {
    const contestant = await openByName(name);
    if (contestant === undefined) {
      print(`${name} is not installed: left out\n`);
      continue;
    }
    await measure(contestant);
    await contestant.close();
  }
}

function openByName(name: ContestantName): Promise<Contestant | undefined> {
  if (nodeFlags.length > 0 && (name === 'memory' || name === 'log')) return openOrrery(name, nodeFlags);
  return CONTESTANTS[name]();
}

async function addRates(contestant: Contestant): Promise<void> {
  const bare = await openBare(1);
  await load.fill(bare);
  await load.warmUp(bare);
  for await (const rate of measureRates(bare, contestant, load, ratePlan))
    addRow(rates, rate, table.rateLine);
  await bare.close();
}

async function addEtcdComparisons(etcd: Contestant): Promise<void> {
  const ours = await openOrrery('log', nodeFlags);
  for await (const row of compareWithEtcd([ours, etcd], ratePlan, new RegExp(options.workloads)))
    addRow(etcdComparisons, row, table.etcdLine);
  await ours.close();
}

async function addTimes(contestant: Contestant): Promise<void> {
  for (const time of await measureSingleTimes(contestant, load)) addRow(times, time, table.timeLine);
  if (contestant.name.startsWith('orrery'))
    addRow(times, await measureWatchedPuts(contestant, load), table.timeLine);
}

async function addOpenLoops(contestant: Contestant): Promise<void> {
  for await (const loop of measureOpenLoops(contestant, load, 2 * measuredMs))
    addRow(loops, loop, table.loopLine);
}

function addRow<Row>(rows: Row[], row: Row, format: (row: Row) => string): void {
  rows.push(row);
  print(format(row));
}

function report(results: Results & { readonly scale: ScaleResults }): void {
  const targets = [...listTargets(results), ...listScaleTargets(results.scale)].map((target) => ({
    ...target,
    met: isMet(target),
  }));
  print(`\n${table.HEADERS.targets}`);
  for (const target of targets) print(table.targetLine(target));
  const machine = { node: process.version, cpus: cpus().length, load: loadavg() };
  const path = join(repositoryRoot, 'out/bench/live.json');
  mkdirSync(join(path, '..'), { recursive: true });
  writeFileSync(path, `${JSON.stringify({ machine, ...results, targets }, null, 2)}\n`);
  print(`\nwritten to ${path}\n`);
}

function parseName(name: string): ContestantName {
  const known = (Object.keys(CONTESTANTS) as ContestantName[]).find((candidate) => candidate === name);
  if (known === undefined) throw new Error(`there is no contestant ${name}\n${HELP}`);
  return known;
}

/** @param text such as 30s, 5m or 1h */
function parseSeconds(text: string): number {
  const [, count, unit = 's'] = /^(\d+)([smh])?$/.exec(text) ?? [];
  if (count === undefined) throw new Error(`${text} is no time: say how long, such as 30s, 5m or 1h`);
  return Number(count) * ({ s: 1, m: 60, h: 3_600 }[unit] ?? 1);
}

function print(text: string): void {
  process.stdout.write(text);
}
