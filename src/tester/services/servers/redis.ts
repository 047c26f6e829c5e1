/** Turns a service with `use: redis` into an ordinary command. Unlike a database, it has no data to prepare. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { badInput } from '../../../base/os/user-error.ts';
import { SERVER_PORTS } from '../../../scenario/processes.ts';
import { quoteWord } from '../../../systems/process/command-words.ts';
import { isExecutable, listSearchFolders } from '../../../systems/process/find-program.ts';
import { getLauncher } from '../../../systems/process/launcher.ts';
import type { CommandPlan, RedisPlan } from '../../plan/services.ts';
import { ROOT_MARK } from '../native/project.ts';
import { formatInstall } from './recipe.ts';

const PACKAGE = { apt: 'redis-server', dnf: 'valkey', conda: 'redis-server' };

/** Nothing is saved. Protected mode would refuse other hosts under `addresses: real`. */
const SETTINGS = ['--save', '', '--bind', '0.0.0.0', '--protected-mode', 'no', '--loglevel', 'warning'];

/** Links are not resolved: Debian's lead to `redis-check-rdb`, which acts by the name that it is started with. */
export function findRedis(): string | undefined {
  return listSearchFolders()
    .flatMap((folder) => [join(folder, 'redis-server'), join(folder, 'valkey-server')])
    .find(isExecutable);
}

/** @throws UserError if no server is installed, or the plan refers to a file of variables */
export function planRedis(plan: RedisPlan): CommandPlan {
  const { use, port = SERVER_PORTS[use], password, args = [], ...fields } = plan;
  if ([password, ...args].some((text) => text?.includes('${envFile.')))
    throw badInput('use: redis reads no envFile; write the value itself, or use command: redis-server');
  const server = findRedis();
  if (server === undefined)
    throw badInput(
      `neither redis-server nor valkey-server is installed and in PATH; install one with: ${formatInstall(PACKAGE)}`,
    );
  const login = password === undefined ? [] : ['--requirepass', password];
  const words = [resolve(server), '--port', `${port}`, ...SETTINGS, ...login, ...args];
  const command = words.map(quoteWord).join(' ');
  // Redis listens at once, but Valkey first calibrates its clock for 30 ms. A scenario must work with both.
  return { ...fields, port, command, cwd: createEmptyProject(), holdsConnections: true };
}

/** In the user's project, the server would load any `dump.rdb` that lies there. */
function createEmptyProject(): string {
  const folder = join(getLauncher().folder, 'redis');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, ROOT_MARK), '');
  return folder;
}
