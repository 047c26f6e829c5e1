/** The plans of hosts that run services (ordinary servers), which each name their program. */

import type { CommonProcess, SERVER_PORTS } from '../../scenario/processes.ts';
import type { HttpApi } from './http-api.ts';
import type { RaceSchedule } from './race-schedule.ts';
import type { CommandApi, GrpcApi, TcpApi } from './store-api.ts';

export type ServerName = keyof typeof SERVER_PORTS;
/** The servers that have prepared data, accounts and TLS. */
export type DatabaseName = Exclude<ServerName, 'redis'>;

/** The process that a service's host runs: a Node.js file, a server of `use`, or an external command. */
export type ProcessPlan = FilePlan | RedisPlan | StandInPlan | DatabasePlan | CommandPlan | WorkloadHostPlan;

export interface FilePlan extends ProcessFields {
  /** Relative to the scenario's folder. */
  readonly file: string;
  readonly args?: readonly string[];
  readonly use?: never;
  readonly command?: never;
}

export interface RedisPlan extends ProcessFields {
  readonly use: 'redis';
  readonly password?: string;
  /** More arguments of the server. */
  readonly args?: readonly string[];
  readonly file?: never;
  readonly command?: never;
}

/** A small service in the place of one outside. */
export interface StandInPlan extends ProcessFields {
  readonly use: 'http' | 'smtp';
  /** By method and path, in which `*` stands for any text. */
  readonly routes?: Readonly<
    Record<
      string,
      {
        readonly status?: number;
        readonly body?: string;
        readonly headers?: Readonly<Record<string, string>>;
      }
    >
  >;
  readonly file?: never;
  readonly command?: never;
}

export interface DatabasePlan extends ProcessFields {
  readonly use: DatabaseName;
  readonly database?: string;
  readonly user?: string;
  readonly password?: string;
  /** Which server `use: mysql` runs. By default MariaDB, if it is installed. */
  readonly flavor?: 'mariadb' | 'mysql';
  /** Makes MongoDB the only member of a replica set of this name. */
  readonly replicaSet?: string;
  /** Scripts that fill the new database, relative to the scenario's folder. */
  readonly init?: readonly string[];
  /** More arguments of the server. */
  readonly args?: readonly string[];
  /** The contents of files that each host gets, by their paths from the folder that holds `data`. */
  readonly files?: Readonly<Record<string, string>>;
  readonly file?: never;
  readonly command?: never;
}

/** The process from which the clients of a workload send their operations. A scenario file does not list it. */
export interface WorkloadHostPlan extends ProcessFields {
  readonly use: 'workload';
  /** The module that does each operation, relative to the scenario's folder. */
  readonly adapter?: string;
  readonly http?: HttpApi;
  readonly tcp?: TcpApi;
  /** `workload.command` */
  readonly cli?: CommandApi;
  readonly grpc?: GrpcApi;
  /** The value of each `${envFile.NAME}` in its requests. Only a loaded plan has them. */
  readonly references?: Readonly<Record<string, string>>;
  readonly file?: never;
  readonly command?: never;
}

/** A program in any language, whose sockets are simulated. */
export interface CommandPlan extends ProcessFields {
  readonly command: string;
  /** The folder in which the commands start, relative to the scenario's. */
  readonly cwd?: string;
  /** A command that populates the host's folder once. Each run gets a copy of the result. */
  readonly prepare?: string;
  /** The contents of files that each host gets before `prepare`, by their paths from `cwd`. */
  readonly files?: Readonly<Record<string, string>>;
  /** Files and folders, relative to the scenario's folder, by the paths at which a host has them. */
  readonly mounts?: Readonly<Record<string, string>>;
  /** The absolute paths of empty folders on each host's disk. */
  readonly volumes?: readonly string[];
  /** Like `files`, by absolute paths in `/run`, and written at each start. Not part of a scenario file. */
  readonly runFiles?: Readonly<Record<string, string>>;
  readonly limits?: { readonly memoryMb?: number; readonly cpuSeconds?: number };
  /** How many processors the programs of a host see. `withDefaultProcessors` has the default for a store. */
  readonly processors?: number;
  /** Whether Orrery, and not the user, has set `PYTHONUNBUFFERED`. Only a loaded plan has this. */
  readonly isUnbufferedByDefault?: boolean;
  /** Whether connections wait until the program first listens, instead of being refused. */
  readonly holdsConnections?: true;
  readonly file?: never;
  readonly use?: never;
}

/** When a host counts as ready: it answers a path with 2xx, a command succeeds there, or it prints a text. */
export type ReadyCheck =
  { readonly path: string } | { readonly command: string } | { readonly output: string };

export interface ActionPlan {
  /** A command that runs while the server is down, or true for a plain restart. */
  readonly stopped?: string | true;
  /** A command, and a function of the adapter, that run while the server is up. */
  readonly run?: string;
  readonly call?: string;
  /** A command that succeeds once the host has caught up, or has handed over its data. */
  readonly ready?: string;
  /** With false, the host is stopped whatever the state of the others. */
  readonly careful?: boolean;
}

interface ProcessFields extends CommonProcess {
  /** Whether a set-up client that has succeeded runs again when its host restarts. */
  readonly reruns?: boolean;
  /** The scenario's `date`. Only the plans from which code is loaded have it. */
  readonly date?: string | undefined;
  /** The port to listen on, passed as the environment variable PORT. */
  readonly port?: number;
  /** Files with variables, relative to the scenario's folder. `env` overrides them. */
  readonly envFile?: readonly string[];
  readonly ready?: ReadyCheck;
  /** More names under which the other hosts find this service. */
  readonly aliases?: readonly string[];
  /** The name that the program sees as its host's. Faults and reports keep the usual one. */
  readonly hostname?: string;
  /** A fixed IPv4 address. */
  readonly address?: string;
  /** Those of `port`, `aliases`, `hostname` and `address` that differ between the hosts, as the file has them. */
  readonly templates?: Readonly<Record<string, unknown>>;
  /** Whether generated faults leave its process alive. */
  readonly spared?: boolean;
  readonly actions?: Readonly<Record<string, ActionPlan>>;
  /** A command that prints what its host holds. */
  readonly state?: string;
}

/** Makes a scenario a search for races, as by `orrery race`. The fields narrow it down. */
export interface RacePlan {
  /** The route of the request that is held or cut off, such as `POST /carts/?/items`. */
  readonly route?: string;
  /** That route with `?` for each parameter that the application declares. It names the key of a finding. */
  readonly declaredRoute?: string;
  /** Only race it with requests of this route. */
  readonly beside?: string;
  /** Only cut it off. */
  readonly crash?: boolean;
  /** More lines like those of `orrery-accepted.txt`. */
  readonly accepted?: readonly string[];
  /** The run that has shown a finding. The search only takes place if it no longer does. */
  readonly schedule?: RaceSchedule;
}

/** A job that runs each minute gets its turn. */
export const DEFAULT_IDLE_MS = 65_000;

/** What the owner tells `orrery race` of the application. Unlike a plan, it leaves other commands as they are. */
export interface RaceSettings {
  /** The time to let pass after the flow. */
  readonly idle?: number;
  /** The operations that may be delivered twice, and those that may arrive in either order. */
  readonly repeated?: readonly string[];
  readonly unordered?: readonly string[];
  /** The file or the URL of its OpenAPI description. */
  readonly openapi?: string;
}

export function splitRaceField(field: RacePlan & RaceSettings): {
  readonly race?: RacePlan;
  readonly raceSettings?: RaceSettings;
} {
  const { idle, repeated, unordered, openapi, ...race } = field;
  const raceSettings = {
    ...(idle !== undefined && { idle }),
    ...(repeated && { repeated }),
    ...(unordered && { unordered }),
    ...(openapi && { openapi }),
  };
  if (Object.keys(raceSettings).length === 0) return { race };
  return { raceSettings, ...(Object.keys(race).length > 0 && { race }) };
}

/** Returns the fields by which other hosts find a host. Unlike the rest of a plan, they differ within a service. */
export function getEndpoint({ port, aliases, hostname, address }: ProcessPlan): Partial<ProcessFields> {
  return {
    ...(port && { port }),
    ...(aliases && { aliases }),
    ...(hostname && { hostname }),
    ...(address && { address }),
  };
}

export function isDatabase(plan: ProcessPlan): plan is DatabasePlan {
  return plan.use === 'postgres' || plan.use === 'mysql' || plan.use === 'mongodb';
}

export function isStandIn(plan: ProcessPlan): plan is StandInPlan {
  return plan.use === 'http' || plan.use === 'smtp';
}

/** Returns all that a service waits for, directly or through others. */
export function listAwaited(service: string, plans: ReadonlyMap<string, ProcessPlan>): ReadonlySet<string> {
  const awaited = new Set(plans.get(service)?.after);
  // Iterating a set also visits what is added meanwhile.
  for (const name of awaited) for (const next of plans.get(name)?.after ?? []) awaited.add(next);
  return awaited;
}

/** The part of a host's plan that programs can see. */
export interface ServiceHost {
  readonly number: number;
  readonly process?: ProcessPlan;
}
