/**
 * Runs the `prepare` of a database, or takes its result from the cache. The result then is the project of the
 * server's hosts, so that a run copies only the files that it changes.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, realpathSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { version } from '../../../base/os/home.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { splitCommand } from '../../../systems/process/command-words.ts';
import { getLauncher } from '../../../systems/process/launcher.ts';
import { PrepareError, ProgramError } from '../../../systems/process/program-error.ts';
import type { CommandPlan } from '../../plan/services.ts';
import { removeTree } from '../native/host-folder.ts';
import { PreparedFolder } from '../native/prepared-folder.ts';
import { PROJECT_MOUNT, ROOT_MARK } from '../native/project.ts';
import { ServerCommand } from '../native/server-command.ts';
import { FolderCache } from './folder-cache.ts';
import type { DatabaseCommand } from './plan.ts';

/** These change whenever a library or an extension of a server is installed by a package manager. */
const PACKAGE_RECORDS = ['/etc/ld.so.cache', '/var/lib/dpkg/status', '/var/lib/rpm/rpmdb.sqlite'];

/** The folders that this process has prepared or restored, by key. */
const folders = new Map<string, string>();

/**
 * Returns the command, to be started in its prepared folder.
 * @throws UserError if it cannot be prepared
 */
export function prepareDatabase(database: DatabaseCommand, tracerPath: string): CommandPlan {
  const { prepare, files, initFiles, programs, ...plan } = database;
  const key = computeKey(database, tracerPath);
  const cwd = folders.getOrInsertComputed(key, () => createFolder(key, database, tracerPath));
  return { ...plan, cwd };
}

/** Hashes all that `prepare` can see. That excludes the user's project, of which it gets only the init files. */
function computeKey(
  { prepare, files, initFiles, programs, date }: DatabaseCommand,
  tracerPath: string,
): string {
  const condaRecords = programs.map((path) => join(dirname(path), '../conda-meta/history'));
  const installed = [...programs, ...PACKAGE_RECORDS, ...condaRecords].map((path) => {
    const status = statSync(path, { throwIfNoEntry: false });
    return [path, status?.size, status?.mtimeMs];
  });
  return createHash('sha256')
    .update(JSON.stringify([version, prepare, files, initFiles, installed, date]))
    .update(readFileSync(tracerPath))
    .digest('hex');
}

function createFolder(key: string, database: DatabaseCommand, tracerPath: string): string {
  const folder = join(realpathSync(getLauncher().folder), key);
  const cache = new FolderCache();
  if (cache.restore(key, folder)) return folder;
  runPrepare(database, tracerPath, folder);
  cache.store(key, folder);
  return folder;
}

function runPrepare(
  { prepare, files, initFiles, limits, date }: DatabaseCommand,
  tracerPath: string,
  result: string,
): void {
  const input = `${result}.input`;
  mkdirSync(input);
  try {
    for (const { path, base64 } of initFiles) {
      mkdirSync(dirname(join(input, path)), { recursive: true });
      writeFileSync(join(input, path), base64, 'base64');
    }
    const project = { root: input, workingFolder: input };
    const command = new ServerCommand(splitCommand(prepare), project, tracerPath, {
      mayBeBuilt: false,
      limits,
      date,
    });
    const prepared = new PreparedFolder(command, [], { files }).fill();
    mkdirSync(result);
    writeFileSync(join(result, ROOT_MARK), '');
    renameSync(join(prepared.path, PROJECT_MOUNT, 'data'), join(result, 'data'));
    prepared.remove();
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    throw badInput(
      error instanceof PrepareError ? `the database could not be prepared: ${error.failure}` : error.message,
    );
  } finally {
    removeTree(input);
  }
}
