import type { AcceptedKeys } from '../search/accepted/accepted-keys.ts';
import type { Executor } from '../search/pool/serve-tasks.ts';

/** What `sweep`, `explore` and `race` are all given. */
export interface SearchSettings {
  /** The number of processes. */
  readonly workers: number;
  /** Those of other machines, in their place. */
  readonly executors?: readonly Executor[];
  readonly timeLimitMs: number | undefined;
  /** Ends the search at once, with what it has found. */
  readonly signal?: AbortSignal | undefined;
  /** Returns the keys of the known findings of a scenario. */
  readonly getAccepted: (scenarioFile: string) => AcceptedKeys;
  readonly junitFile?: string | undefined;
  /** Gets a function that words the progress, since little of it is ever shown. */
  readonly onProgress?: (format: () => string) => void;
}
