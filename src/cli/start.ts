#!/usr/bin/env node
/**
 * The executable behind `./Application` and the package's `orrery` command. Checks the Node version and runs
 * the main bundle.
 */
import './check-node.ts';
import { join } from 'node:path';
import { runBundle } from './run-bundle.ts';

runBundle(join(__dirname, 'orrery.cjs'));
// When generating code caches at build time, also load the cluster bundle so that it gets one.
if (process.env['ORRERY_WRITE_CODE_CACHE']) runBundle(join(__dirname, 'live.cjs'));
