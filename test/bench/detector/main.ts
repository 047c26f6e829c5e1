import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DetectorName } from '../../../src/store/node/settings.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { expected } from './formulas.ts';
import { type Trial, trial } from './trial.ts';

const FOLDER = join(repositoryRoot, 'out/detector');
const LOSSES = [0, 10, 20, 40];
/** How many groups of each size are watched, and under which losses. */
const RUNS = [
  { size: 10, runs: 20, losses: LOSSES },
  { size: 100, runs: 3, losses: LOSSES },
  // Up to a minute each: where packets are lost SWIM has many rumours.
  { size: 1000, runs: 1, losses: LOSSES },
];
const DETECTORS: readonly DetectorName[] = ['heartbeat', 'swim'];

/** What was measured of one detector in groups of one size; times in seconds, rates per node. */
interface Row {
  readonly detector: DetectorName;
  readonly size: number;
  readonly loss: number;
  readonly first: number;
  readonly suspectedByAll: number;
  readonly falseSuspicions: number;
  readonly bytes: number;
}

// `sweep --set` measures removals and messages. The facts of a run have no suspicions and no bytes.
const HEADS = [
  'detector',
  'N',
  'loss',
  'first suspects',
  'paper',
  'all suspect',
  'false suspicions /h',
  'paper',
  'B/s',
];

function measure(detector: DetectorName, size: number, loss: number, runs: number): Row {
  const trials = Array.from({ length: runs }, (_, nth) => trial(detector, size, loss, nth + 1));
  const sum = (of: (one: Trial) => number) => trials.reduce((total, one) => total + of(one), 0);
  const hours = sum(({ nodeHours }) => nodeHours);
  return {
    detector,
    size,
    loss,
    first: sum(({ suspected }) => Math.min(...suspected)) / runs,
    suspectedByAll: sum(({ suspected }) => Math.max(...suspected)) / runs,
    falseSuspicions: sum(({ falseSuspicions }) => falseSuspicions) / hours,
    bytes: sum(({ bytesPerNodeSecond }) => bytesPerNodeSecond) / runs,
  };
}

function line(row: Row): string {
  const { firstSuspicion, falseSuspicions } = expected(row.detector, row.size, row.loss / 100);
  const cells = [
    ...[row.detector, row.size, `${row.loss} %`, seconds(row.first), seconds(firstSuspicion)],
    seconds(row.suspectedByAll),
    ...[rate(row.falseSuspicions), rate(falseSuspicions)],
    rate(row.bytes),
  ];
  return `| ${cells.join(' | ')} |`;
}

const seconds = (value: number) => `${value.toFixed(2)} s`;
const rate = (value: number) => (value === 0 ? '0' : value < 10 ? value.toPrecision(2) : value.toFixed(0));

const head = [`| ${HEADS.join(' | ')} |`, `|${' --- |'.repeat(HEADS.length)}`];
process.stdout.write(`${head.join('\n')}\n`);
const rows: Row[] = [];
for (const detector of DETECTORS)
  for (const { size, runs, losses } of RUNS)
    for (const loss of losses) {
      const row = measure(detector, size, loss, runs);
      rows.push(row);
      process.stdout.write(`${line(row)}\n`);
    }
mkdirSync(FOLDER, { recursive: true });
writeFileSync(join(FOLDER, 'table.md'), `${[...head, ...rows.map(line)].join('\n')}\n`);
