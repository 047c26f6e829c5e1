#!/usr/bin/env node
/** The executable behind `./Application` and `orrery`: checks the Node version and runs a bundle. */
import './require-node-version.ts';
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { runBundle } from './run-bundle.ts';

const args = process.argv.slice(2);
runBundle(join(__dirname, args.length > 0 && args.every(isClassicFile) ? 'classic.cjs' : 'orrery.cjs'));
// When generating code caches at build time, also load the cluster bundle so that it gets one.
if (process.env['ORRERY_WRITE_CODE_CACHE'] === 'live') runBundle(join(__dirname, 'live.cjs'));

function isClassicFile(arg: string): boolean {
  return arg.endsWith('.conf') && !arg.startsWith('-') && existsSync(arg) && statSync(arg).isFile();
}
