#!/usr/bin/env node
/** The executable behind `./Application` and `orrery`, and the one place that decides what to load. */
import '../cli/require-node-version.ts';
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type * as Classic from '../cli/classic.ts';
import { matchPlainRun } from '../cli/plain-run.ts';
import { runBundle } from '../cli/run-bundle.ts';
import type * as Main from './command.ts';

const args = process.argv.slice(2);
const plainRun = matchPlainRun(args);
if (args.length === 1 && args[0] === 'sweep-worker') load<typeof Main>('orrery.cjs').startWorker(args);
else if (plainRun === undefined) load<typeof Main>('orrery.cjs').startCommand(args);
else if (plainRun.paths.every(isClassicFile))
  load<typeof Classic>('classic.cjs').startClassic(plainRun, args);
else load<typeof Main>('orrery.cjs').startRun(plainRun, args);
// The build writes the code caches, and so also loads the bundle of the CLUSTER.
if (process.env['ORRERY_WRITE_CODE_CACHE'] === 'live') load('live.cjs'); // CLUSTER

function load<Exports>(bundle: string): Exports {
  return runBundle(join(__dirname, bundle)) as Exports;
}

function isClassicFile(path: string): boolean {
  return path.endsWith('.conf') && existsSync(path) && statSync(path).isFile();
}
