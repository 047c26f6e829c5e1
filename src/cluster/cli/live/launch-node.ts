import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { APPLICATION_FILE, WORKER_FLAGS } from '../../../base/os/home.ts';
import { PRIVATE_FILE_MODE } from '../../../base/os/make-folder.ts';
import { describeSystemError, isSystemError } from '../../../base/os/system-error.ts';
import { err } from '../../../cli/output.ts';
import type { ControllerOptions } from '../../controller/worker-pool.ts';
import { type Configuration, toKebabCase } from '../../server/configuration.ts';
import { getRecordPath } from '../../server/flight/record-files.ts';
import { NODE_SETTINGS, type NodeSetting } from '../../server/node-settings.ts';
import { formatVariableName } from './configure.ts';

/** Settings that have the same value on every node of a cluster. */
const SHARED_SETTINGS = (
  Object.entries(NODE_SETTINGS) as readonly [keyof Configuration, NodeSetting][]
).filter(([, { scope }]) => scope === undefined);

/**
 * Returns the function that the controller calls to spawn a node, as a `serve` child process.
 * @param logFolder where each node's stderr is written; `undefined` discards it
 */
export function createNodeLauncher(
  configuration: Configuration,
  logFolder: string | undefined,
): ControllerOptions['launch'] {
  const givenSettings = SHARED_SETTINGS.filter(([name]) => configuration[name] !== undefined);
  const sharedFlags = givenSettings.flatMap(([name, { isSecret }]) =>
    isSecret === true ? [] : [`--${toKebabCase(name)}=${configuration[name]}`],
  );
  // Secrets go in the environment, because other users on the machine can read a process's arguments.
  const secrets = givenSettings.flatMap(([name, { isSecret }]) =>
    isSecret === true ? [[formatVariableName(name), String(configuration[name])]] : [],
  );
  return (nodeFlags, nodeNumber) => {
    const logFd = logFolder === undefined ? undefined : openLog(join(logFolder, `n${nodeNumber}.log`));
    const flightFlags = createFlightFlags(configuration, nodeNumber);
    const flags = [...sharedFlags, ...flightFlags, ...nodeFlags];
    const child = spawn(process.execPath, [...WORKER_FLAGS, APPLICATION_FILE, 'serve', ...flags], {
      env: { ...process.env, ...Object.fromEntries(secrets) },
      stdio: ['ignore', 'ignore', logFd ?? 'ignore', 'ipc'],
    });
    // The child has its own copy of the descriptor.
    if (logFd !== undefined) closeSync(logFd);
    return child;
  };
}

function createFlightFlags({ flight }: Configuration, nodeNumber: number): readonly string[] {
  return flight === undefined ? [] : ['--flight', getRecordPath(flight, nodeNumber)];
}

/** Opens a log file for appending. A failure only causes a warning, so that the node still starts. */
function openLog(path: string): number | undefined {
  try {
    return openSync(path, 'a', PRIVATE_FILE_MODE);
  } catch (error) {
    if (!isSystemError(error)) throw error;
    err.line(`${path}: cannot be written, ${describeSystemError(error)}; the node goes on without it`);
    return undefined;
  }
}
