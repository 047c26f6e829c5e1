/** `main.ts [name …]`: the benchmarks of these names, or all; a table with what earlier runs measured, and JSON. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../tidy/repository.ts';
import { benchAntiEntropy } from './anti-entropy.ts';
import { benchBroadcast } from './broadcast.ts';
import { benchCheck } from './check.ts';
import { benchCheckFiles } from './check-files.ts';
import { benchColdStart } from './cold-start.ts';
import { benchCorpus } from './corpus.ts';
import { benchDashboard } from './dashboard.ts';
import { benchDecoding } from './decoding.ts';
import { benchFirstFinding } from './first-finding.ts';
import { BenchHistory } from './history.ts';
import { benchInputs } from './inputs.ts';
import { benchKernel } from './kernel.ts';
import { benchLarge } from './large.ts';
import { benchLevels } from './levels.ts';
import { benchManyNodes } from './many-nodes.ts';
import { type Figure, isKept } from './measure.ts';
import { benchMemory } from './memory.ts';
import { benchPace } from './pace.ts';
import { benchPackages } from './packages.ts';
import { benchPage } from './page.ts';
import { benchQueue } from './queue.ts';
import { benchRace } from './race.ts';
import { benchHiddenBugs, benchRaftFindings } from './raft-findings.ts';
import { benchReleased } from './released.ts';
import { benchRing } from './ring.ts';
import { benchRingChanges } from './ring-changes.ts';
import { benchServices, benchServicesMemory } from './services.ts';
import { benchSimulation } from './simulation.ts';
import { benchSnapshots } from './snapshots.ts';
import { benchStarts } from './starts.ts';
import { benchSwarm } from './swarm.ts';
import { benchSweep } from './sweep.ts';
import { benchWorkloads } from './workloads.ts';

const FOLDER = join(repositoryRoot, 'out/bench');

const BENCHMARKS: Readonly<
  Record<string, () => readonly Figure[] | Promise<readonly Figure[]> | AsyncIterable<Figure>>
> = {
  start: benchColdStart,
  simulation: benchSimulation,
  swarm: benchSwarm,
  kernel: benchKernel,
  large: benchLarge,
  'many-nodes': benchManyNodes,
  released: benchReleased,
  check: checks,
  'anti-entropy': benchAntiEntropy,
  ring: benchRing,
  'ring-changes': benchRingChanges,
  sweep: benchSweep,
  queue: benchQueue,
  levels: benchLevels,
  memory: benchMemory,
  page: benchPage,
  dashboard: benchDashboard,
  pace: benchPace,
  starts: benchStarts,
  broadcast: benchBroadcast,
  services: benchServices,
  'services-memory': benchServicesMemory,
  inputs: benchInputs,
  decoding: benchDecoding,
  packages: benchPackages,
  snapshots: benchSnapshots,
  race: benchRace,
  corpus: benchCorpus,
  'raft-findings': benchRaftFindings,
  'hidden-bugs': benchHiddenBugs,
  'first-finding': benchFirstFinding,
  workloads: benchWorkloads,
};

const asked = process.argv.slice(2);
const unknown = asked.filter((name) => !(name in BENCHMARKS));
if (unknown.length > 0)
  throw new Error(`no benchmark ${unknown.join(', ')}; there are ${Object.keys(BENCHMARKS).join(', ')}`);
mkdirSync(FOLDER, { recursive: true });
const history = new BenchHistory(join(FOLDER, 'history.ndjson'));
const figures: Figure[] = [];
for (const [name, bench] of Object.entries(BENCHMARKS)) {
  if (asked.length > 0 && !asked.includes(name)) continue;
  for await (const figure of await bench()) {
    process.stdout.write(`${line(figure)}\n`);
    figures.push(figure);
  }
}
const run = { node: process.version, at: new Date().toISOString(), figures };
writeFileSync(join(FOLDER, 'latest.json'), `${JSON.stringify(run, null, 2)}\n`);
history.add(run);

/** One figure as a line of the table: its spread, its bar, and what it was in the last runs. */
function line(figure: Figure): string {
  const { what, value, unit, bar, least, spread } = figure;
  const around = spread === undefined ? '' : `±${Math.round(50 * spread)} %`;
  const kept = isKept(figure);
  const wanted =
    kept === undefined ? '' : `${least === undefined ? '≤' : '≥'} ${bar ?? least} ${kept ? '✓' : '✗'}`;
  const past = history.of(what).map(shown).join(' ');
  return [
    what.padEnd(66),
    shown(value).padStart(8),
    unit.padEnd(7),
    around.padEnd(7),
    wanted.padEnd(10),
    past === '' ? '' : `was ${past}`,
  ]
    .join(' ')
    .trimEnd();
}

function shown(value: number): string {
  return value.toFixed(value < 10 ? 2 : 0);
}

function checks(): readonly Figure[] {
  const searches = benchCheck().map(({ name, verdict, medianMs, bar }) => ({
    what: `${name}: ${verdict}`,
    value: medianMs,
    unit: 'ms',
    ...(bar === undefined ? {} : { bar: Math.round(bar) }),
  }));
  return [...searches, ...benchCheckFiles()];
}
