import { isDeepStrictEqual } from 'node:util';
import type { ExitStatus } from '../../../base/os/exit-status.ts';
import { badUsage } from '../../../base/os/user-error.ts';
import type { OpenedRun } from '../../../cli/open-run.ts';
import { out, warn } from '../../../cli/output.ts';
import { EXIT_BY_SEARCH_VERDICT } from '../../../cli/search-console.ts';
import type { Paint } from '../../../runner/report/terminal/paint.ts';
import { formatHeadline } from '../../../runner/report/terminal/run.ts';
import { AcceptedFile, findAcceptedFile } from '../../../runner/search/accepted/accepted-file.ts';
import { formatRaceSummary } from '../../race/report/race.ts';
import { type FailingRun, Reproduction } from '../../race/reproduce.ts';

interface FindingCommand {
  readonly name: 'explain' | 'replay' | 'play' | 'shrink';
  readonly paint: Paint;
  readonly checker?: string | undefined;
  /** By default that of a search that passes. */
  readonly statusIfPassed?: ExitStatus;
}

/** Runs a command on the failing run of a scenario with the field `race`, or says that there is none. */
export async function withFinding(
  { scenario, file, name }: OpenedRun,
  command: FindingCommand,
  use: (run: FailingRun, reproduction: Reproduction) => ExitStatus | Promise<ExitStatus>,
): Promise<ExitStatus> {
  const { paint, checker = 'races', statusIfPassed = EXIT_BY_SEARCH_VERDICT.passed } = command;
  if (checker !== 'races') throw badUsage(`--checker is '${checker}'; allowed here: races`);
  using reproduction = new Reproduction(scenario);
  const found = await reproduction.find(new AcceptedFile(findAcceptedFile(file)).keys);
  if ('finding' in found) {
    const saved = scenario.race?.schedule;
    if (saved !== undefined && !isDeepStrictEqual(saved, found.schedule))
      warn('the saved schedule shows no failure, but the search has found this one');
    return await use(found, reproduction);
  }
  const hasPassed = found.verdict === 'passed';
  out.lines([
    formatHeadline(name, scenario.title, scenario.seed, paint),
    ...formatRaceSummary(found, paint),
    `  nothing to ${command.name}: ${hasPassed ? 'nothing fails' : 'the search is incomplete'}`,
  ]);
  return hasPassed ? statusIfPassed : EXIT_BY_SEARCH_VERDICT[found.verdict];
}
