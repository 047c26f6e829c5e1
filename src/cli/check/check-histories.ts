/** Reads and checks the input files of `check`, either as one merged history or one by one. */

import { FileError, UserError } from '../../base/os/user-error.ts';
import type { EventTable } from '../../check/history/event-table.ts';
import { judgeEvents } from '../../check/judge-events.ts';
import type { CheckOptions } from '../../check/judged-events.ts';
import type { CheckedFiles, CheckedHistory, UnreadableFile } from '../../runner/report/terminal/check.ts';
import { HistoryReader } from './history-reader.ts';
import type { InputFile } from './input-files.ts';

/**
 * Checks the files in `paths` as one history. Several files, such as one per client, are merged by time.
 * @param reader still empty; the caller can inspect it afterwards
 * @throws UserError with file and line
 */
export function checkHistory(
  reader: HistoryReader,
  paths: readonly string[],
  options: CheckOptions,
): CheckedHistory {
  try {
    for (const path of paths) reader.read(path);
    const sortByTime = paths.length > 1 || options.sortByTime;
    const result = judgeEvents(reader.table, { ...options, sortByTime });
    return { name: paths.join(', '), result, formatLocation: (line) => reader.formatLocation(line) };
  } catch (error) {
    throw reader.toUserError(error);
  }
}

interface SeparateChecks extends CheckedFiles {
  /** Whether the files appear to hold different clients of the same run, and should be merged. */
  readonly isOneRun: boolean;
}

/** Checks each file as a separate history. An unreadable file does not stop the others from being checked. */
export function checkSeparately(inputs: readonly InputFile[], options: CheckOptions): SeparateChecks {
  const histories: CheckedHistory[] = [];
  const unreadableFiles: UnreadableFile[] = [];
  const emptyFiles: string[] = [];
  const activities: ClientActivity[] = [];
  for (const { path, isFromFolder } of inputs) {
    const reader = new HistoryReader();
    try {
      histories.push(checkHistory(reader, [path], options));
      activities.push(measureActivity(reader.table));
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      if (isFromFolder && !reader.hasHistory) emptyFiles.push(path);
      else unreadableFiles.push({ file: path, problem: formatWithoutPath(error) });
    }
  }
  const isOneRun = unreadableFiles.length === 0 && areOneRun(activities);
  return { histories, unreadableFiles, emptyFiles, isOneRun };
}

/** The clients that appear in a history, and the times of its first and last events. */
interface ClientActivity {
  readonly clients: ReadonlySet<number | string>;
  /** NaN if events have no timestamps. */
  readonly firstTime: number;
  readonly lastTime: number;
}

function measureActivity({ timeSpan: [firstTime, lastTime], processNames }: EventTable): ClientActivity {
  return { clients: new Set(processNames), firstTime, lastTime };
}

/** Heuristic: files are one run if they overlap in time and share no client. Separate runs reuse names. */
function areOneRun(activities: readonly ClientActivity[]): boolean {
  const distinctClients = new Set(activities.flatMap(({ clients }) => [...clients]));
  const clientCount = activities.reduce((sum, { clients }) => sum + clients.size, 0);
  const latestStart = Math.max(...activities.map(({ firstTime }) => firstTime));
  const earliestEnd = Math.min(...activities.map(({ lastTime }) => lastTime));
  return activities.length > 1 && distinctClients.size === clientCount && latestStart <= earliestEnd;
}

/** The summary prints the path in its own column. */
function formatWithoutPath(error: UserError): string {
  if (!(error instanceof FileError)) return error.message;
  return error.position === undefined ? error.problem : `${error.position}: ${error.problem}`;
}
