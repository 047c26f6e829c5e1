/** The scripts that `tracer/runtimes.c` has runtimes load before the application, by their paths on a host. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { INSTALL_ROOT } from '../../../base/os/home.ts';

type Scripts = Readonly<Record<string, string>>;

/** Hides the added options: programs pass `execArgv` on to workers and to NODE_OPTIONS, which refuse those of V8. */
export const NODE_HOOK: Scripts = {
  '/run/orrery.cjs': `for (let at; (at = process.execArgv.indexOf('--require=' + __filename)) > 0; ) process.execArgv.splice(at - 1, 2);
if (require('fs').existsSync('/run/origins.cjs')) require('/run/origins.cjs');
`,
};

/** Like `NODE_HOOK`, and a test of Jest, Vitest, Mocha or `node --test` waits for a response as long as it takes. */
export const NODE_TEST_HOOK: Scripts = {
  '/run/orrery.cjs': String.raw`${NODE_HOOK['/run/orrery.cjs']}
const TEST_TIMEOUT = /\/(jest-circus|jest-jasmine2|@vitest\/runner|superagent)\/|\/mocha\/lib\/runnable|node:internal\/test_runner/;
const timers = require('timers');
globalThis.setTimeout = timers.setTimeout = new Proxy(timers.setTimeout, {
  apply(start, self, [callback, ms, ...rest]) {
    const isTimeout = ms >= 100 && TEST_TIMEOUT.test(String(new Error().stack).split('\n')[2]);
    return Reflect.apply(start, self, [callback, isTimeout ? 2 ** 31 - 1 : ms, ...rest]);
  },
});
`,
};

/** For the hosts in a test of a cluster. */
export const CLUSTER_HOOKS: Scripts = {
  // Their processes are restarted too often to gain from compiling much of their code.
  '/run/orrery-restarts': '',
  // V8 seeds `Math.random` at its first call, from a generator that other code draws from too. After this early call,
  // a run with the hook for stacks has the same election timeouts.
  '/run/orrery.cjs': `Math.random();\n${NODE_HOOK['/run/orrery.cjs']}`,
};

const ORIGIN_HOOKS = ['origins.cjs', 'origins.rb', 'sitecustomize.py'];
let originHooks: Scripts | undefined;

/** @param scope with `all calls`, Node also reports replies and the calls on open files */
export function readOriginHooks(scope: 'statements' | 'all calls' = 'statements'): Scripts {
  originHooks ??= Object.fromEntries(
    ORIGIN_HOOKS.map((name) => [`/run/${name}`, readFileSync(join(INSTALL_ROOT, 'dist', name), 'utf8')]),
  );
  if (scope === 'statements') return originHooks;
  return {
    ...originHooks,
    '/run/origins.cjs': `process[Symbol.for('orrery.allCalls')] = true;\n${originHooks['/run/origins.cjs']}`,
  };
}
