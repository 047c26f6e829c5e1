/** The CPU time until each search finds each bug of the corpus. `test/tester/corpus/README.md` describes the variables. */
import { createHash } from 'node:crypto';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import {
  BUGS,
  CORPUS_FOLDER,
  NO_BUG,
  STORE_NAMES,
  type StoreName,
  writeScenario,
} from '../tester/corpus/stores.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import type { Figure } from './measure.ts';
import { SEARCHES, type TimedOutcome, timeSearch } from './time-search.ts';

const {
  BUILD = repositoryRoot,
  RESULTS = join(repositoryRoot, 'out/bench/corpus.ndjson'),
  CAP = '60',
  FIRST_SEED = '1',
} = process.env;
/** The correct store gets this multiple of the slowest find's time, so that it meets the same seeds despite noise. */
const CONTROL_FACTOR = 1.5;

type SavedOutcome = TimedOutcome & { readonly id: string; readonly cap: number };

export async function* benchCorpus(): AsyncGenerator<Figure> {
  const allBugs = Object.values(BUGS).flatMap(Object.keys);
  const chosen = readNames('BUGS', [...STORE_NAMES, ...allBugs]) ?? allBugs;
  if (!(Number(CAP) > 0)) throw new Error(`CAP is ${CAP}; give a number of seconds`);
  for (const search of readNames('SEARCHES', Object.keys(SEARCHES)) ?? ['grade', 'sweep']) {
    const figures: Figure[] = [];
    for (const store of STORE_NAMES) {
      const bugs = Object.keys(BUGS[store]).filter((bug) => chosen.includes(bug) || chosen.includes(store));
      const own = await benchStore(search, store, bugs);
      figures.push(...own);
      yield* own;
    }
    const found = figures.filter(({ value }) => Number.isFinite(value));
    yield { what: `bugs found by ${search}, of ${figures.length}`, value: found.length, unit: '' };
  }
}

async function benchStore(
  search: string,
  store: StoreName,
  bugs: readonly string[],
): Promise<readonly Figure[]> {
  const outcomes = new Map<string, TimedOutcome>();
  for (const bug of bugs) outcomes.set(bug, await measure(search, store, bug, Number(CAP)));
  const times = [...outcomes.values()].flatMap(({ kind, seconds }) => (kind === 'failed' ? [seconds] : []));
  const control =
    times.length > 0 ? await measure(search, store, NO_BUG, CONTROL_FACTOR * Math.max(...times)) : undefined;
  return [...outcomes].map(([bug, { kind, seconds }]) => {
    const toFigure = (text: string, value: number): Figure => ({
      what: `${search}, ${bug}: ${text}`,
      value,
      unit: 's',
    });
    if (kind === 'error') return toFigure('error or undecided', Number.NaN);
    if (kind === 'missed') return toFigure(`missed in ${Math.round(seconds)} s`, Infinity);
    return control?.kind === 'missed'
      ? toFigure('first failure', seconds)
      : toFigure('the correct store does not pass', Number.NaN);
  });
}

/** Returns the saved outcome if the build, the store and the seed are the same. An error is tried again. */
async function measure(search: string, store: StoreName, bug: string, cap: number): Promise<TimedOutcome> {
  const hashes = [resolve(BUILD, 'dist'), join(CORPUS_FOLDER, store)].map(hashPrograms);
  const id = [search, store, bug, FIRST_SEED, ...hashes].join(' ');
  const lines = readFileSync(RESULTS, { encoding: 'utf8', flag: 'a+' }).split('\n').filter(Boolean);
  for (const saved of lines.map((line): SavedOutcome => JSON.parse(line))) {
    if (saved.id !== id) continue;
    if (saved.kind === 'failed' && (saved.seconds <= cap || bug === NO_BUG)) return saved;
    if (saved.kind === 'missed' && saved.cap >= cap) return saved;
  }
  const folder = mkdtempSync(join(tmpdir(), 'orrery-corpus-'));
  try {
    const file = writeScenario(store, folder, bug);
    const outcome = await timeSearch(resolve(BUILD, 'Application'), search, file, Number(FIRST_SEED), cap);
    appendFileSync(RESULTS, `${JSON.stringify({ id, cap, ...outcome })}\n`);
    if (outcome.kind === 'error') process.stderr.write(`${search}, ${store}, ${bug}: ${outcome.reason}\n`);
    return outcome;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function hashPrograms(folder: string): string {
  const hash = createHash('sha256');
  for (const name of readdirSync(folder).sort())
    if (/\.([cm]js|[ch]|py|yaml)$/.test(name)) hash.update(readFileSync(join(folder, name)));
  return hash.digest('hex').slice(0, 8);
}

function readNames(variable: string, known: readonly string[]): readonly string[] | undefined {
  const names = process.env[variable]?.match(/[^ ,]+/g) ?? undefined;
  const unknown = names?.find((name) => !known.includes(name));
  if (unknown) throw new Error(`${variable} has ${unknown}; choose from ${known.join(', ')}`);
  return names;
}
