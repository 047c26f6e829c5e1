import vm from 'node:vm';
import { randomFraction } from '../../../../systems/sandbox/globals/define-crypto.ts';
import { defineDate } from '../../../../systems/sandbox/globals/define-date.ts';
import type { Realm } from '../../../../systems/sandbox/globals/realm.ts';
import { InertFinalizationRegistry, StrongRef } from '../../../../systems/sandbox/globals/weak-references.ts';
import { evaluateWithGlobals } from '../process/evaluate-text.ts';
import { localizeDate, replaceLocaleMethods } from '../process/locale.ts';
import { ServiceProcess } from '../process/service-process.ts';
import type { ModuleContext } from './module-context.ts';

type Options = object | string | undefined;

/** Creates the `vm` module of a simulated process. Scripts see its virtual clock and seeded randomness. */
export function createVm({ process: { loop }, globals }: ModuleContext): object {
  const createContext = (sandbox: object = {}, options?: vm.CreateContextOptions): vm.Context =>
    vm.isContext(sandbox) ? sandbox : createSimulatedContext(loop, globals, sandbox, options);
  class Script extends vm.Script {
    readonly #code: string;

    constructor(code: string, options?: Options) {
      super(code, options);
      this.#code = code;
    }

    override runInContext(context: vm.Context, options?: Options): unknown {
      return super.runInContext(context, withoutTimeout(options));
    }

    override runInNewContext(sandbox?: vm.Context, options?: Options): unknown {
      return this.runInContext(createContext(sandbox), options);
    }

    override runInThisContext(): unknown {
      // Node's "this context" would be the simulator's, with the real globals.
      return evaluateWithGlobals(globals, this.#code);
    }
  }
  const compileFunction = (
    code: string,
    parameters: readonly string[] = [],
    options: vm.CompileFunctionOptions = {},
  ): unknown => {
    // A parsing context comes from `createContext`, so its globals are simulated already.
    if (options.parsingContext !== undefined) return vm.compileFunction(code, parameters, options);
    if (options.contextExtensions?.length)
      throw ServiceProcess.running.refuse(
        'contextExtensions of vm are not simulated: give the function parameters',
      );
    return (globals['Function'] as FunctionConstructor)(...parameters, code);
  };
  return {
    Script,
    compileFunction,
    constants: (vm as { readonly constants?: object }).constants,
    createContext,
    isContext: vm.isContext,
    runInContext: (code: string, context: vm.Context, options?: Options) =>
      new Script(code, options).runInContext(context, options),
    runInNewContext: (code: string, sandbox?: vm.Context, options?: Options) =>
      new Script(code, options).runInNewContext(sandbox, options),
    runInThisContext: (code: string, options?: Options) => new Script(code, options).runInThisContext(),
  };
}

/** Creates a context. It has its own `Date` and `Math`, so those are made deterministic anew. */
function createSimulatedContext(
  loop: ModuleContext['process']['loop'],
  globals: ModuleContext['globals'],
  sandbox: object,
  options: vm.CreateContextOptions | undefined,
): vm.Context {
  const context = vm.createContext(sandbox, options);
  const realm = vm.runInContext('({ Date, Math })', context) as Realm;
  const random = { value: () => randomFraction(loop), writable: true, configurable: true };
  Object.defineProperty(realm.Math, 'random', random);
  replaceLocaleMethods(vm.runInContext('globalThis', context));
  const simulatedGlobals = {
    Date: localizeDate(defineDate(loop, realm)),
    FinalizationRegistry: InertFinalizationRegistry,
    Intl: globals['Intl'],
    ...('Temporal' in globalThis && { Temporal: globals['Temporal'] }),
    WeakRef: StrongRef,
  };
  // Not enumerable, so that they do not show up when a program lists the sandbox's keys.
  for (const [name, value] of Object.entries(simulatedGlobals))
    if (!Object.hasOwn(sandbox, name))
      Object.defineProperty(sandbox, name, { value, writable: true, configurable: true });
  return context;
}

/** Drops the options that depend on real time or signals. The simulator detects endless loops itself. */
function withoutTimeout(options: Options): vm.RunningScriptOptions {
  if (typeof options !== 'object') return {};
  const { timeout: _, breakOnSigint: __, ...rest } = options as vm.RunningScriptOptions;
  return rest;
}
