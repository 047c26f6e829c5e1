import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { compareText } from '../../base/lib/order.ts';
import { describeSystemError, isSystemError, unlessSystemError } from '../../base/os/system-error.ts';
import { badInput } from '../../base/os/user-error.ts';
import { EXAMPLES_FOLDER } from '../../runner/open/examples.ts';
import { isScenarioFile } from '../../runner/open/parse/testcase.ts';
import { parseDownloadedName } from './log-path.ts';

const LOG_NAME = /\.(log|txt)$/i;
/** Auxiliary logs that a run writes next to its dbg.log. They are not graded. */
const OTHER_LOG_NAME = /^(stats|msgcount)(-\d+)?\.log$/i;
/** Files that operating systems and archivers add to folders. */
const HIDDEN_NAME = /^(\.|__MACOSX$)/;

/** A folder of student submissions, as passed to `grade --log`. */
export interface LogFolder {
  readonly path: string;
  /** Paths of all candidate log files, at any depth, sorted. */
  readonly files: readonly string[];
  /** Names of the immediate subfolders, typically one per student. */
  readonly subfolders: readonly string[];
}

/** Scans a folder for logs. Returns `undefined` if `path` is a file or does not exist. */
export function openLogFolder(path: string): LogFolder | undefined {
  try {
    const subfolders = readVisibleEntries(path).filter((entry) => entry.isDirectory());
    return {
      path,
      files: listLogsBelow(path).toSorted(compareText),
      subfolders: subfolders.map(({ name }) => name).sort(compareText),
    };
  } catch (error) {
    if (!isSystemError(error)) throw error;
    if (error.code === 'ENOTDIR' || error.code === 'ENOENT') return undefined;
    throw badInput(`${path}: ${describeSystemError(error)}; allowed: a dbg.log, or a folder of logs`);
  }
}

/** Returns the name of the subfolder that holds a log, or `undefined` if it is directly in `folder`. */
export function findStudentFolder(folder: LogFolder, logPath: string): string | undefined {
  const [name, ...rest] = relative(folder.path, logPath).split(sep);
  return rest.length > 0 ? name : undefined;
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
    if (isScenarioRun(path)) return [];
    // List an unreadable folder as a log, so that the error shows up in that student's row.
    return unlessSystemError(() => listLogsBelow(path)) ?? [path];
  });
}

/**
 * Whether a folder `NAME/SEED` holds an own node's run of a scenario, whose log earns no points even if NAME has
 * a word such as "read". A run that throws leaves no result, so the tutorial's scenarios are also known by name.
 */
function isScenarioRun(folder: string): boolean {
  if (!/^\d+$/.test(basename(folder))) return false;
  if (existsSync(join(EXAMPLES_FOLDER, 'own-node', `${basename(dirname(folder))}.yaml`))) return true;
  const { file, points } = attempt(() => JSON.parse(readFileSync(join(folder, 'result.json'), 'utf8'))) ?? {};
  return typeof file === 'string' && isScenarioFile(file) && points === undefined;
}
