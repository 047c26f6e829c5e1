/** The scripts that `tracer/runtimes.c` has runtimes load before the application, by their paths on a host. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { INSTALL_ROOT } from '../../base/os/home.ts';

type Scripts = Readonly<Record<string, string>>;

/** Hides the added options: programs pass `execArgv` on to workers and to NODE_OPTIONS, which refuse those of V8. */
export const NODE_HOOK: Scripts = {
  '/run/orrery.cjs': `for (let at; (at = process.execArgv.indexOf('--require=' + __filename)) > 0; ) process.execArgv.splice(at - 1, 2);
if (require('fs').existsSync('/run/origins.cjs')) require('/run/origins.cjs');
`,
};

const ORIGIN_HOOKS = ['origins.cjs', 'origins.rb', 'sitecustomize.py'];
let originHooks: Scripts | undefined;

export function readOriginHooks(): Scripts {
  originHooks ??= Object.fromEntries(
    ORIGIN_HOOKS.map((name) => [`/run/${name}`, readFileSync(join(INSTALL_ROOT, 'dist', name), 'utf8')]),
  );
  return originHooks;
}
