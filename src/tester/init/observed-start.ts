/** What the simulator has seen while a draft started. Services go by their names. */
export interface ObservedStart {
  readonly hasSucceeded: boolean;
  /** The status of the response and, if that is a refusal, those for each of `LOCAL_HOSTS`. */
  readonly statuses: readonly number[];
  /** The ports on which each service that was started has listened. */
  readonly ports: ReadonlyMap<string, readonly number[]>;
  /** The service whose process has failed. */
  readonly failed: string | undefined;
  /** What each service has printed. */
  readonly outputs: ReadonlyMap<string, string>;
  readonly unknownNames: readonly string[];
  readonly connections: readonly ObservedConnection[];
}

export interface ObservedConnection {
  readonly client: string;
  readonly server: string;
  readonly port: number;
  readonly isRefused: boolean;
  readonly login: Login | undefined;
  readonly createsTables: boolean;
  /** The server's codes, each with the tables of its statement. */
  readonly errors: readonly { readonly code: string; readonly tables: readonly string[] }[];
}

export interface Login {
  readonly user: string;
  readonly database: string | undefined;
}
