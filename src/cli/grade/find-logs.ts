import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { compareText } from '../../lib/order.ts';
import { describeSystemError, isSystemError } from '../system-error.ts';
import { badInput } from '../user-error.ts';
import { parseDownloadedName } from './log-path.ts';

const LOG_NAME = /\.(log|txt)$/i;
/** Other logs that a run writes beside its dbg.log. */
const OTHER_LOG_NAME = /^(stats|msgcount)(-\d+)?\.log$/i;
/** Files that systems and archives add to folders. */
const HIDDEN_NAME = /^(\.|__MACOSX$)/;

export interface LogFolder {
  readonly path: string;
  /** Possible logs at any depth, in byte order of their paths. */
  readonly files: readonly string[];
  /** Names of its direct subfolders; in the folder of a course, those of the students. */
  readonly folders: readonly string[];
}

/** @returns undefined if the path is not a folder */
export function openLogFolder(path: string): LogFolder | undefined {
  try {
    const folders = readVisibleEntries(path).filter((entry) => entry.isDirectory());
    return {
      path,
      files: listLogsBelow(path).toSorted(compareText),
      folders: folders.map(({ name }) => name).sort(compareText),
    };
  } catch (error) {
    if (!isSystemError(error)) throw error;
    if (error.code === 'ENOTDIR' || error.code === 'ENOENT') return undefined;
    throw badInput(`${path}: ${describeSystemError(error)}; allowed: a dbg.log, or a folder of logs`);
  }
}

function readVisibleEntries(folder: string) {
  return readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !HIDDEN_NAME.test(name));
}

function listLogsBelow(folder: string): readonly string[] {
  return readVisibleEntries(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    const originalName = parseDownloadedName(entry.name)?.file ?? entry.name;
    if (!entry.isDirectory())
      return LOG_NAME.test(originalName) && !OTHER_LOG_NAME.test(originalName) ? [path] : [];
    try {
      return listLogsBelow(path);
    } catch (error) {
      if (!isSystemError(error)) throw error;
      // Listed as a log, so that the attempt to read it reports the reason.
      return [path];
    }
  });
}
