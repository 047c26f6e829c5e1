import { createRequire } from 'node:module';
import type * as Library from './library.ts';

const bundle = Number.parseInt(process.versions.node, 10) < 26 ? './older-node.cjs' : './library.cjs';

/**
 * ES module entry point of the package. Loads the bundle with `require`, because on `import` Node would scan
 * all of `library.cjs` for named exports, which takes longer than a typical run.
 */
export const {
  always,
  eventually,
  race, // of the TESTER
  run,
  settles,
  simulate,
  SimulationError,
  sometimes,
  sweep,
  SweepError,
} = createRequire(import.meta.url)(bundle) as typeof Library;
