/** Judges the files that `check` is given: as one history, or each by itself. */
import type { EventTable } from '../../check/history/event-table.ts';
import { judgeEvents } from '../../check/judge-events.ts';
import type { CheckOptions } from '../../check/judged-events.ts';
import type { CheckedHistory, UnreadFile } from '../../report/terminal/check.ts';
import { UserError } from '../user-error.ts';
import { HistoryFiles } from './history-files.ts';
import type { InputFile } from './input-files.ts';

/**
 * Judges one history, which may be spread over a file for each client.
 * @param files reads them, and must be new
 * @throws UserError with file and line
 */
export function judgeHistory(
  files: HistoryFiles,
  paths: readonly string[],
  options: CheckOptions,
): CheckedHistory {
  try {
    for (const path of paths) files.read(path);
    const sortByTime = paths.length > 1 || options.sortByTime;
    const judged = judgeEvents(files.table, { ...options, sortByTime });
    return { name: paths.join(', '), judged, placeOf: (line) => files.placeOf(line) };
  } catch (error) {
    throw files.addPosition(error);
  }
}

export interface JudgedFiles {
  readonly checked: readonly CheckedHistory[];
  readonly unread: readonly UnreadFile[];
  /** Files of a folder that are no histories. */
  readonly others: readonly string[];
  /** Whether each file seems to hold another client of the same run. */
  readonly isOneRun: boolean;
}

/** Judges each file as a separate history. An unreadable file is reported, and the others are still judged. */
export function judgeSeparately(inputs: readonly InputFile[], options: CheckOptions): JudgedFiles {
  const checked: CheckedHistory[] = [];
  const unread: UnreadFile[] = [];
  const otherFiles: string[] = [];
  const activities: ClientActivity[] = [];
  for (const { path, isFromFolder } of inputs) {
    const files = new HistoryFiles();
    try {
      checked.push(judgeHistory(files, [path], options));
      activities.push(measureActivity(files.table));
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      if (isFromFolder && !files.hasHistory) otherFiles.push(path);
      else unread.push({ file: path, problem: error.message.replace(`${path}:`, '').trim() });
    }
  }
  return { checked, unread, others: otherFiles, isOneRun: unread.length === 0 && areOneRun(activities) };
}

/** The clients of a history, and the time between its first and last event. */
export interface ClientActivity {
  readonly processes: ReadonlySet<number | string>;
  /** NaN where an event has no time. */
  readonly from: number;
  readonly to: number;
}

function measureActivity({ timeSpan: [from, to], processes }: EventTable): ClientActivity {
  return { processes: new Set(processes), from, to };
}

/** Files are one run if they have no client in common and overlap in time, since two runs would have the same clients. */
function areOneRun(activities: readonly ClientActivity[]): boolean {
  const distinctClients = new Set(activities.flatMap(({ processes }) => [...processes]));
  const clientCount = activities.reduce((sum, { processes }) => sum + processes.size, 0);
  const latestStart = Math.max(...activities.map(({ from }) => from));
  const earliestEnd = Math.min(...activities.map(({ to }) => to));
  return activities.length > 1 && distinctClients.size === clientCount && latestStart <= earliestEnd;
}
