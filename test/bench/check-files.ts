import { spawnSync } from 'node:child_process';
import { closeSync, mkdirSync, mkdtempSync, openSync, rmSync, writeFileSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { formatHistoryEvent, type HistoryEvent } from '../../src/check/history/event.ts';
import { createRandom } from '../check/small-history.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { drawEvents } from './check-load.ts';
import { drawJepsenLog, drawStoreLog } from './jepsen-logs.ts';
import { type Figure, median } from './measure.ts';
import { drawTransactions } from './transactions.ts';

const ROUNDS = 3;
/** Tells, on the standard error, what the process has used. Units: microseconds and kilobytes. */
const TELL_USAGE =
  "data:text/javascript,process.on('exit',()=>{const{userCPUTime:u,systemCPUTime:s,maxRSS:m}=process.resourceUsage();process.stderr.write(JSON.stringify([u+s,m]))})";

/** What `./Application check` takes for a folder of histories such as Jepsen and Porcupine leave, and for a long one. */
export function benchCheckFiles(): readonly Figure[] {
  const folder = mkdtempSync(join(tmpdir(), 'orrery-bench-'));
  try {
    const many = join(folder, 'many');
    mkdirSync(many);
    const operations = writeMany(many);
    const long = join(folder, 'long.ndjson');
    writeLong(long);
    const transactions = join(folder, 'transactions.edn');
    writeLines(transactions, drawTransactions(250_000, createRandom(1)));
    const registers = join(folder, 'registers.edn');
    writeLines(registers, drawTransactions(250_000, createRandom(1), 'registers'));
    const [manySeconds] = measure(many);
    const [longSeconds, longMegabytes] = measure(long);
    const [listSeconds, listMegabytes] = measure(transactions);
    const [registerSeconds, registerMegabytes] = measure(registers);
    const what = `109 histories with ${operations} operations`;
    return [
      { what: `${what}, one command`, value: manySeconds, unit: 's', bar: 5 },
      { what: '1 000 000 operations, one command', value: longSeconds, unit: 's', bar: 3 },
      { what: '1 000 000 operations, peak memory', value: longMegabytes, unit: 'MB', bar: 250 },
      { what: '250 000 transactions of 4 steps on lists', value: listSeconds, unit: 's', bar: 15 },
      { what: 'the same, peak memory', value: listMegabytes, unit: 'MB', bar: 1500 },
      { what: '250 000 transactions of 4 steps on registers', value: registerSeconds, unit: 's', bar: 15 },
      { what: 'these, peak memory', value: registerMegabytes, unit: 'MB', bar: 1500 },
    ];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @returns how many operations they have together */
function writeMany(folder: string): number {
  for (let i = 0; i < 103; i++)
    writeFileSync(join(folder, `register-${i}.log`), drawJepsenLog(i, 85, i % 4 !== 0));
  for (const [i, clients] of [1, 10, 50].entries()) {
    writeFileSync(join(folder, `store-${clients}-good.txt`), drawStoreLog(i, 700, clients));
    writeFileSync(join(folder, `store-${clients}-bad.txt`), drawStoreLog(i, 700, clients, 400));
  }
  return 103 * 85 + 6 * 700;
}

function writeLong(path: string): void {
  const events = drawEvents({ operations: 1_000_000, clients: 50, keys: 1_000, kind: 'register' }, 4);
  writeLines(path, formatAll(events));
}

function* formatAll(events: Iterable<HistoryEvent>): Generator<string> {
  for (const event of events) yield `${formatHistoryEvent(event)}\n`;
}

function writeLines(path: string, all: Iterable<string>): void {
  const fd = openSync(path, 'w');
  let lines: string[] = [];
  const flush = (): void => {
    writeSync(fd, lines.join(''));
    lines = [];
  };
  for (const line of all) if (lines.push(line) === 10_000) flush();
  flush();
  closeSync(fd);
}

/** Processor time in seconds, and the peak of memory in megabytes. */
function measure(path: string): readonly [number, number] {
  const runs = Array.from({ length: ROUNDS }, () => {
    const env = { ...process.env, NODE_OPTIONS: `--import=${TELL_USAGE}` };
    const { stderr, status } = spawnSync(join(repositoryRoot, 'Application'), ['check', path], {
      env,
      encoding: 'utf8',
    });
    if (status !== 0 && status !== 1) throw new Error(`check ended with ${status}: ${stderr}`);
    return JSON.parse(stderr) as [number, number];
  });
  return [median(runs.map(([time]) => time / 1e6)), median(runs.map(([, memory]) => memory / 1024))];
}
