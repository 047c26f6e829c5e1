import type { StateFinding } from './own-node.ts';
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
  /** Fails the run for what only the host of the nodes can see. */
  report(finding: StateFinding): void;
}

/** What the trace shows of a message of such a solution. */
export interface SolutionPacket {
  readonly kind: string;
  /** Bytes may hold pointers, which would make traces differ, so only a text is shown. Others have their size. */
  readonly text?: string;
  readonly bytes?: number;
  readonly key?: string | undefined;
  readonly id: number;
}

export interface SolutionHandlers extends StoreHandlers {
  /** The entries of the node's own membership list. */
  listMembers?(): readonly { readonly id: number; readonly heartbeat: number }[];
  /** The entries of the node's own ring, such as `n3 at 217`. Empty if it is not found. */
  listRing?(): readonly string[];
  /** Whether `records` reads the table that the solution uses. */
  hasTable?(): boolean;
}
