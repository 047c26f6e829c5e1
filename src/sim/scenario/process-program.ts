import type { StoreContext, StoreHandlers } from './protocol.ts';
import type { ProtocolProgram } from './protocol-program.ts';
import type { Scenario } from './scenario.ts';

/** An own node that runs in processes. Each run starts its nodes through what `openRun` returns. */
export interface ProcessProgram extends ProtocolProgram {
  readonly openRun: (scenario: Scenario) => ProgramRun;
}

/** The processes of the nodes in one run. */
export interface ProgramRun extends Pick<ProtocolProgram, 'start'> {
  readonly close: () => void;
  /** Set if one process hosts all nodes. Plays a tick of the hosts that are up, and returns what they did, in order. */
  readonly playRound?: (
    now: number,
    clocks: readonly (readonly [host: number, now: number])[],
  ) => readonly Turn[];
}

export interface Turn {
  readonly host: number;
  /** Makes the node's calls. Call it inside a step of that node. */
  readonly play: () => void;
  /** False if the process has ended, so that nothing can look into the node. */
  readonly canBeAsked: boolean;
}

/** What a node of a solution of the course gets and gives beyond any other own node. */
export interface SolutionContext extends StoreContext {
  /** Writes a whole line of `dbg.log`. */
  log(line: string): void;
  /** Records lines of the standard output or error. */
  print(text: string): void;
}

export interface SolutionHandlers extends StoreHandlers {
  /** The entries of the node's own membership list. */
  listMembers?(): readonly { readonly id: number; readonly heartbeat: number }[];
  /** Whether `records` reads the table that the solution uses. */
  hasTable?(): boolean;
}
