import type { Handlers, NodeContext } from '../scenario/protocol.ts';
import type { ProgramCommand, ScenarioFields } from './scenario-fields.ts';

/**
 * A scenario object. It has the fields of a scenario file, except that `protocol` may also be a function or
 * class.
 */
export interface Scenario extends ScenarioFields {
  /**
   * Custom code to run on the hosts instead of the built-in store: a file, or a function or class exported
   * from a file. It may be async; time and randomness are simulated. A function defined inside a test runs
   * directly in the test's process and must be synchronous.
   */
  readonly protocol?: string | URL | ProtocolFunction | ProtocolClass | ProgramCommand;
}

/**
 * A protocol function with any message and log entry types. Declared as a method type, because TypeScript
 * checks method parameters bivariantly.
 */
export type ProtocolFunction = { start(node: NodeContext): Handlers }['start'];

/**
 * The class equivalent of `ProtocolFunction`. Declared through a class, because only then does TypeScript
 * check constructor parameters bivariantly.
 */
export type ProtocolClass = typeof AnyProtocol;

// Never instantiated. The base class gives `AnyProtocol` the members of `Handlers` without listing them.
declare const AnyHandlers: new (node: NodeContext) => Handlers;
declare class AnyProtocol extends AnyHandlers {
  constructor(node: NodeContext);
}
