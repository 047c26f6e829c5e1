import type { ExitStatus } from '../../../base/os/exit-status.ts';
import { checkOutputFile } from '../../../base/os/output-file.ts';
import { choosePaint } from '../../../cli/paint.ts';
import { EXIT_BY_SEARCH_VERDICT, SearchConsole, type SearchFlags } from '../../../cli/search-console.ts';
import { formatJson } from '../../../runner/drive/result-files.ts';
import type { Testcase } from '../../../runner/open/testcase.ts';
import { formatHeadline } from '../../../runner/report/terminal/run.ts';
import { ACCEPTED_FILE } from '../../../runner/search/accepted/accepted-file.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { RaceFinding } from '../../race/finding.ts';
import { searchRaces } from '../../race/race-search.ts';
import { formatRaceFinding, formatRaceSummary } from '../../race/report/race.ts';
import type { RaceDepth } from '../../race/strategies/strategy.ts';
import { withQueue } from '../search-queue.ts';

export interface RaceFlags extends SearchFlags {
  readonly seed?: number | undefined;
  readonly depth?: RaceDepth | undefined;
  readonly sarif?: string | undefined;
}

const LOG_INTERVAL_MS = 15_000;

/** Implements the command `race`, and the run of a scenario that has the field `race`. */
export async function race(
  testcase: Testcase,
  flags: RaceFlags,
  terminal = new SearchConsole(flags),
): Promise<ExitStatus> {
  const { seed = testcase.seed, depth = 'default', outFolder } = flags;
  checkOutputFile(flags.sarif, 'SARIF report', '--sarif');
  const paint = await choosePaint(flags.color);
  const formatLine = (label: string, text: string): string => `  ${paint.faint(label)}  ${text}`;
  const onSaved = (finding: RaceFinding, command: string, twin: string | undefined): void =>
    terminal.print([
      '',
      ...formatRaceFinding(finding, paint, twin),
      formatLine('key      ', sanitize(finding.key)),
      formatLine('reproduce', command),
    ]);
  const { result, indexPath = '' } = await terminal.attend(() => {
    terminal.print([formatHeadline(testcase.name, testcase.build(seed).title, seed, paint)]);
    return withQueue(flags, { search: 'race', testcase, seed }, terminal.settings, (settings) =>
      searchRaces(testcase, seed, { ...settings, depth, sarifFile: flags.sarif, outFolder, onSaved }),
    );
  }, LOG_INTERVAL_MS);
  const hints = [
    formatLine('report', indexPath),
    `  To accept a finding, put its key into ${ACCEPTED_FILE} beside the scenario.`,
  ];
  // The search for one finding leaves the keys of all others unused.
  if (testcase.build(seed).race === undefined) terminal.warnOfAcceptedKeys('race');
  terminal.printResult(
    ['', ...formatRaceSummary(result, paint), ...(result.verdict === 'failed' ? hints : [])],
    formatJson(result),
  );
  return EXIT_BY_SEARCH_VERDICT[result.verdict];
}

/** Runs the scenarios of several findings, until the user stops one. */
export async function raceAll(
  testcases: readonly Testcase[],
  flags: RaceFlags,
): Promise<{ readonly statuses: readonly ExitStatus[]; readonly isStopped: boolean }> {
  const terminal = new SearchConsole(flags);
  const { signal } = terminal.settings;
  const statuses: ExitStatus[] = [];
  for (const testcase of testcases) if (!signal.aborted) statuses.push(await race(testcase, flags, terminal));
  return { statuses, isStopped: signal.aborted };
}
