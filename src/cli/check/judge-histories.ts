/** Reads and checks the input files of `check`, either as one merged history or one by one. */
import type { EventTable } from '../../check/history/event-table.ts';
import { judgeEvents } from '../../check/judge-events.ts';
import type { CheckOptions } from '../../check/judged-events.ts';
import type { CheckedHistory, UnreadFile } from '../../report/terminal/check.ts';
import { UserError } from '../user-error.ts';
import { HistoryFiles } from './history-files.ts';
import type { InputFile } from './input-files.ts';

/**
 * Checks the files in `paths` as one history. Several files, such as one per client, are merged by time.
 * @param files an empty reader, which the caller can inspect afterwards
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
  /** Files that could not be read or parsed. */
  readonly unread: readonly UnreadFile[];
  /** Files found in a folder that turned out not to be histories. */
  readonly others: readonly string[];
  /** Whether the files appear to hold different clients of the same run, and should be merged. */
  readonly isOneRun: boolean;
}

/** Checks each file as a separate history. An unreadable file does not stop the others from being checked. */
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

/** The clients that appear in a history, and the times of its first and last events. */
export interface ClientActivity {
  readonly clients: ReadonlySet<number | string>;
  /** NaN if events have no timestamps. */
  readonly firstTime: number;
  readonly lastTime: number;
}

function measureActivity({ timeSpan: [firstTime, lastTime], processes }: EventTable): ClientActivity {
  return { clients: new Set(processes), firstTime, lastTime };
}

/**
 * Heuristic: files belong to one run if they overlap in time and share no client. Separate runs would reuse
 * client names.
 */
function areOneRun(activities: readonly ClientActivity[]): boolean {
  const distinctClients = new Set(activities.flatMap(({ clients }) => [...clients]));
  const clientCount = activities.reduce((sum, { clients }) => sum + clients.size, 0);
  const latestStart = Math.max(...activities.map(({ firstTime }) => firstTime));
  const earliestEnd = Math.min(...activities.map(({ lastTime }) => lastTime));
  return activities.length > 1 && distinctClients.size === clientCount && latestStart <= earliestEnd;
}
