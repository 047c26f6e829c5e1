/** `Function` and `eval` for services, so that code compiled at run time also sees the simulated globals. */
import type { Globals } from '../../../../systems/sandbox/globals/create-globals.ts';

/** A compiled wrapper that takes the values of the globals, and returns the user's function. */
type Wrapper = (...globals: readonly unknown[]) => object;

/** A common way to find the global object: `Function('return this')()`. */
const RETURNS_GLOBAL = /^\s*return this;?\s*$/;
/** Wrappers are cached because every process of a service compiles the same sources at startup. */
const MAX_CACHED_WRAPPERS = 1_000;
const wrapperCache = new Map<string, Wrapper>();

/**
 * Creates a service's `Function` constructor, as used by template engines.
 * @param findGlobals returns the names of the simulated globals that the source code mentions
 */
export function createFunctionConstructor(
  globals: Globals,
  findGlobals: (source: string) => readonly string[],
): FunctionConstructor {
  const createFunction = (args: readonly unknown[]): object => {
    const body = `${args.at(-1) ?? ''}`;
    if (RETURNS_GLOBAL.test(body)) return () => globals;
    // The same text as V8 builds for `new Function`. The line breaks end any trailing comment.
    const source = `return function anonymous(${args.slice(0, -1).join(',')}\n) {\n${body}\n}`;
    const names = findGlobals(source);
    return compile(names, source)(...names.map((name) => globals[name]));
  };
  return new Proxy(Function, {
    apply: (_, __, args) => createFunction(args),
    construct: (_, args) => createFunction(args),
  });
}

/** Compiles `source` with the globals in `names` as parameters, which shadow the real ones. */
function compile(names: readonly string[], source: string): Wrapper {
  const cached = wrapperCache.get(source);
  if (cached !== undefined) return cached;
  const wrapper = Reflect.construct(Function, [...names, source]) as Wrapper;
  if (wrapperCache.size >= MAX_CACHED_WRAPPERS) wrapperCache.clear();
  wrapperCache.set(source, wrapper);
  return wrapper;
}

/** Built with `new Function` because `with` is not allowed in strict mode. */
const evaluate = new Function('with (arguments[0]) return eval(arguments[1])') as (
  globals: Globals,
  code: string,
) => unknown;

/** Runs a script like an indirect `eval`, but with a process's globals. Its declarations stay local. */
export function evaluateWithGlobals(globals: Globals, code: unknown): unknown {
  return typeof code === 'string' ? Reflect.apply(evaluate, globals, [globals, code]) : code;
}
