import { formatCount } from '../../base/lib/words.ts';
import type { ExitStatus } from '../../base/os/exit-status.ts';
import { applicationCommand } from '../../base/os/home.ts';
import { quotePath } from '../../base/os/quote.ts';
import { DEFAULT_OUT } from '../../cli/flags.ts';
import { err } from '../../cli/output.ts';
import { choosePaint } from '../../cli/paint.ts';
import { EXIT_BY_SEARCH_VERDICT, SearchConsole, type SearchFlags } from '../../cli/search-console.ts';
import { checkQueueUrl, connectToRedis } from '../../cli/sweep/redis.ts';
import { formatJson } from '../../runner/drive/result-files.ts';
import { formatHeadline } from '../../runner/report/terminal/run.ts';
import { sanitize } from '../../sim/trace/format/name.ts';
import { DEFAULT_TIME_MS, type GradeSearch, gradeStores } from '../grade/grade-search.ts';
import { describeEarlier, describeReturn, listCauses, summarizeCause } from '../grade/report/causes.ts';
import { reportCrashPoints } from '../grade/report/crash-points.ts';
import { createGrid, summarizeRow } from '../grade/report/grid.ts';
import { failsStore } from '../grade/report/group-causes.ts';
import type { StoreTable, TableFailure } from '../grade/report/report.ts';
import { formatGradeReport, formatGrid } from '../grade/report/terminal.ts';
import { formatGradeCsv } from '../grade/report/text-files.ts';
import { AIMED } from '../grade/search/aim-faults.ts';
import { RUNS } from '../grade/search/earlier-cause.ts';
import type { NamedStore } from '../grade/stores.ts';
import { formatBaseline } from '../services/report/baseline.ts';
import { withQueue } from './search-queue.ts';

export interface StoreGradeOptions
  extends SearchFlags,
    Pick<GradeSearch, 'firstSeed' | 'seedCount' | 'rowNames' | 'failsFast'> {
  readonly format: 'json' | 'csv' | 'text';
}

const LOG_INTERVAL_MS = 10_000;

/** Implements `grade` for the scenarios of stores. On a terminal, the table fills in as the results come. */
export async function printStoreGrades(
  stores: readonly NamedStore[],
  options: StoreGradeOptions,
): Promise<ExitStatus> {
  const { format, outFolder, firstSeed, seedCount, rowNames, queue, failsFast = false } = options;
  // A wrong address is an error of the command, and not of each store.
  if (queue !== undefined) (await connectToRedis(checkQueueUrl(queue))).close();
  const paint = await choosePaint(options.color);
  const terminal = new SearchConsole({ ...options, json: format !== 'text' });
  const { settings } = terminal;
  // This limits the wait for workers, so that a store which all of them refuse does not hold up the next.
  const waiting = { ...settings, timeLimitMs: Math.max(settings.timeLimitMs ?? 0, DEFAULT_TIME_MS) };
  const bugs: unknown[] = [];
  /** By the ID of the cause. Two causes may read alike. */
  const announced = new Map<string, string>();
  const announce = (...lines: readonly string[]): void => {
    err.clearProgress();
    err.lines(lines);
  };
  /** What was last said of each row and each earlier cause. */
  const said = new Map<string, string>();
  const announceChange = (subject: string, state: string, line: string): void => {
    if (said.get(subject) !== state) announce(sanitize(`  ${line}`));
    said.set(subject, state);
  };
  const firstSeeds = new Map<string, number>();
  let grid: readonly string[] = [];
  const showProgress = (text: string): void => {
    const startMs = performance.now();
    settings.onProgress?.(() =>
      [...grid, `  ${sanitize(text)}, ${Math.round((performance.now() - startMs) / 1000)} s so far`].join(
        '\n',
      ),
    );
  };
  const search: GradeSearch = {
    ...{ ...settings, outFolder, firstSeed, seedCount, rowNames, failsFast },
    withWorkers: (testcase, seed, run) =>
      withQueue(options, { search: 'grade', testcase, seed }, waiting, run),
    onStart: (name, { scenario, rows }, earlierCauses) => {
      announced.clear();
      said.clear();
      firstSeeds.set(name, scenario.seed);
      grid = [];
      terminal.print([
        formatHeadline(name, scenario.title, scenario.seed, paint),
        ...formatBaseline(scenario),
      ]);
      const place = `${sanitize(name)}, store ${stores.findIndex((store) => store.name === name) + 1} of ${stores.length}: `;
      const rowCount = rows.filter(({ situation }) => !situation.obstacle).length;
      if (!err.isTerminal)
        err.line(`  ${stores.length > 1 ? place : ''}${formatCount(rowCount, 'row')} planned`);
      if (earlierCauses > 0) err.line(`  first looking for ${formatCount(earlierCauses, 'earlier cause')}`);
    },
    onSavedRun: (name, cause) =>
      announce(sanitize(`  ${stores.length > 1 ? `${name}: ` : ''}${describeEarlier(cause)}`)),
    onBegin: (row, work) => {
      const { tried = [], untried = [] } = reportCrashPoints(row) ?? {};
      const points =
        untried.length > 0 ? `, after ${tried.length} of ${tried.length + untried.length} crash points` : '';
      const run = `run ${row.runs.length + row.repeats.length + 1}`;
      const texts: Partial<Record<typeof work, string>> = {
        short: 'restarts without crash points',
        saved: `${run}, with saved faults`,
        idle: 'idling, to find the timers',
        cut: 'cutting the failing run',
      };
      showProgress(`${row.situation.title}: ${texts[work] ?? run + points}`);
    },
    onRun: (table, row) => {
      for (const { first, failures } of listCauses(table)) {
        const id = getCauseId(first);
        const news = `${first.seenBefore ? `${describeReturn(failures)},` : 'found'} in "${first.situation}": ${summarizeCause(first)}`;
        if (first.seenBefore && !failsStore(first)) announceChange(`cause ${id}`, 'seen', news);
        if (!failsStore(first) || announced.has(id)) continue;
        const line = sanitize(`  ${news}`);
        const isAlike = [...announced.values()].includes(line);
        announce(isAlike ? `${line}; ${sanitize(first.text)}` : line, `      ${first.command}`);
        announced.set(id, line);
      }
      for (const { summary, runs } of table.unseen) {
        const line = `not seen in ${formatCount(runs, 'run')} so far: ${summary}`;
        if (runs > 0) announceChange(summary, 'unseen', line);
      }
      if (err.isTerminal) grid = ['', ...formatGrid(createGrid(table), paint)];
      if (!row?.runs) return;
      if (row.name === AIMED) showProgress(`${row.title}: run ${row.runs + 1}`);
      const { text, tone } = summarizeRow(table, row);
      const state = tone === 'warning' ? 'not decided yet' : text;
      if (!err.isTerminal)
        announceChange(row.name, state, `${row.title}: ${state} (${formatCount(row.runs, 'run')} so far)`);
    },
    onPromisedDone: () =>
      announce(
        `  the promised rows${rowNames ? ' in --rows' : ''} are done: ${formatCount(announced.size, 'bug')} found so far`,
      ),
    onMixedSearch: (causeCount) =>
      announce(
        `  now looking for ${formatCount(causeCount, 'earlier cause')} that only mixed faults have shown, in up to ${RUNS.mixed} runs each`,
      ),
    onBug: (error) => bugs.push(error),
  };
  const { report, page } = await terminal.attend(() => gradeStores(stores, search), LOG_INTERVAL_MS);
  terminal.printResult(
    formatGradeReport(report, page, paint, (table) =>
      formatCheck(table, { ...options, firstSeed: firstSeeds.get(table.name) }),
    ),
    format === 'csv' ? formatGradeCsv(report) : formatJson(report),
  );
  terminal.warnOfAcceptedKeys();
  if (bugs.length > 0) throw bugs[0];
  return EXIT_BY_SEARCH_VERDICT[report.verdict];
}

/** A rerun of the cut run can turn a loss into one that a lost change explains. It is still the bug that was announced. */
function getCauseId({ diagnosis, key }: TableFailure): string {
  return (diagnosis?.id === 'change-lost' ? diagnosis.belongsTo : diagnosis?.id) ?? key;
}

/** Gives the one command that checks a fix. It ends at the next bug, or with a table in which all promises are kept. */
function formatCheck(
  table: StoreTable,
  { outFolder, accepted, firstSeed }: StoreGradeOptions,
): readonly string[] {
  const words = [
    `${applicationCommand()} grade ${quotePath(table.file)} --rows promised --fail-fast --seeds 1`,
    firstSeed !== undefined && firstSeed !== 1 && `--from ${firstSeed}`,
    outFolder !== DEFAULT_OUT && `--out ${quotePath(outFolder)}`,
    accepted && `--accepted ${quotePath(accepted)}`,
  ];
  const hasBug = listCauses(table).some(({ kind, first }) => kind !== 'obstacle' && failsStore(first));
  const isPartial = table.verdict === 'passed' && table.leftOut?.some(({ promised }) => promised);
  const purpose = hasBug ? 'check each fix with' : 'run all promised rows with';
  return hasBug || isPartial ? [sanitize(`  ${purpose}: ${words.filter(Boolean).join(' ')}`)] : [];
}
