import type { Globals } from '../../../../systems/sandbox/globals/create-globals.ts';
import type { ServiceProcess } from '../process/service-process.ts';

/** What a simulated built-in module gets from the process that requires it. */
export interface ModuleContext {
  readonly process: ServiceProcess;
  /** The global object of the process. */
  readonly globals: Globals;
  /** Returns another built-in module of the same process, such as `'net'`. */
  readonly requireBuiltin: (name: string) => unknown;
}

/** Creates a built-in module for one process, when it is first required. */
export type ModuleFactory = (context: ModuleContext) => unknown;
