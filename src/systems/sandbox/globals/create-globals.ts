import { CustomProtocolError } from '../custom-protocol-error.ts';
import { defineAsyncGenerators } from './async-generator.ts';
import { defineAbort } from './define-abort.ts';
import { defineAssertions } from './define-assertions.ts';
import { defineConsole } from './define-console.ts';
import { defineCrypto, defineRandomModule, randomFraction } from './define-crypto.ts';
import { defineDate } from './define-date.ts';
import { defineException } from './define-exception.ts';
import { defineProcess } from './define-process.ts';
import { definePromise } from './define-promise.ts';
import { defineEvents } from './event-emitter.ts';
import type { EventLoop } from './event-loop.ts';
import { defineEventTarget } from './event-target.ts';
import type { NodePromise } from './node-promise.ts';
import { defineCallbackify, definePromisify, PROMISIFIED } from './promisify.ts';
import type { Realm } from './realm.ts';
import { defineStructuredClone } from './structured-clone.ts';
import { defineTimerPromises } from './timer-promises.ts';
import { defineTimers } from './timers.ts';
import { InertFinalizationRegistry, StrongRef } from './weak-references.ts';
import { defineYieldStar } from './yield-star.ts';

/** The initial value of `performance.now()`. Some packages treat 0 as unset. */
const STARTUP_MS = 25;

/** Global variables or modules, by name. */
export type Globals = Readonly<Record<string, unknown>>;

/** Deterministic replacements for Node's globals and modules, with virtual time and seeded randomness. */
export interface SimulatedEnvironment {
  readonly promise: typeof NodePromise;
  readonly globals: Globals;
  /** Node modules, keyed by name without the `node:` prefix. */
  readonly modules: Globals;
  /** Runtime helpers that compiled code calls for async generators and for `yield*` inside them. */
  readonly helpers: {
    readonly asyncGenerator: ReturnType<typeof defineAsyncGenerators>;
    readonly yieldStar: ReturnType<typeof defineYieldStar>;
  };
}

/** Creates the environment that custom protocols run in. `realm` has the built-ins of their context. */
export function createGlobals(loop: EventLoop, realm: Realm): SimulatedEnvironment {
  const promiseClass = definePromise(loop, realm);
  const timers = defineTimers(loop);
  const timerPromises = defineTimerPromises(realm, promiseClass, timers);
  const crypto = defineCrypto(loop);
  const now = (): number => STARTUP_MS + loop.node.now;
  const performance = {
    now,
    get timeOrigin(): number {
      return loop.node.epochMs - STARTUP_MS;
    },
  };
  const dateClass = defineDate(loop, realm);
  const DOMException = defineException(realm);
  const eventClasses = defineEventTarget(loop);
  // As in Node, `util.promisify(setTimeout)` returns the version from `timers/promises`.
  Object.assign(timers.setTimeout, { [PROMISIFIED]: timerPromises.setTimeout });
  Object.assign(timers.setImmediate, { [PROMISIFIED]: timerPromises.setImmediate });
  return {
    promise: promiseClass,
    helpers: {
      asyncGenerator: defineAsyncGenerators(promiseClass),
      yieldStar: defineYieldStar(promiseClass),
    },
    globals: {
      ...timers,
      ...eventClasses,
      ...defineAbort({ ...eventClasses, DOMException }, timers.setTimeout),
      DOMException,
      Promise: promiseClass,
      Date: dateClass,
      // Inherits everything from the real `Math`, except for `random`.
      Math: Object.create(realm.Math, { random: { value: () => randomFraction(loop) } }),
      crypto,
      console: defineConsole(loop, now),
      performance,
      process: defineProcess(loop, now),
      structuredClone: defineStructuredClone(realm, { Date: dateClass, DOMException }),
      fetch: () => {
        throw new CustomProtocolError('fetch is not for nodes: node.send(to, message) reaches other nodes');
      },
      // Garbage collection is not deterministic, so weak references never let go.
      WeakRef: StrongRef,
      FinalizationRegistry: InertFinalizationRegistry,
      // Removed because their results depend on the machine.
      Intl: undefined,
      Atomics: undefined,
      // Removed because its promises would bypass the simulated event loop.
      WebAssembly: undefined,
    },
    modules: {
      'orrery-sim': defineAssertions(loop),
      // It has only types, but `verbatimModuleSyntax` keeps the import of `import { type … }`.
      'orrery-sim/protocol': {},
      crypto: { ...crypto, ...defineRandomModule(loop, realm, crypto), webcrypto: crypto },
      events: defineEvents(promiseClass),
      perf_hooks: { performance },
      timers,
      util: { promisify: definePromisify(promiseClass), callbackify: defineCallbackify(loop, promiseClass) },
      'timers/promises': timerPromises,
    },
  };
}
