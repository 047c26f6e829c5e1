#!/usr/bin/env node
/** The executable behind `./Application` and `orrery`: checks the Node version and runs the main bundle. */
import './require-node-version.ts';
import { join } from 'node:path';
import { runBundle } from './run-bundle.ts';

runBundle(join(__dirname, 'orrery.cjs'));
// When generating code caches at build time, also load the cluster bundle so that it gets one.
if (process.env['ORRERY_WRITE_CODE_CACHE']) runBundle(join(__dirname, 'live.cjs'));
