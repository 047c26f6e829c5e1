/** What scenarios and the runner know of hosts that run services (ordinary servers). The tester has their full plans. */

/** The installed servers that `use` starts, with their default ports. */
export const SERVER_PORTS = { redis: 6379, postgres: 5432, mysql: 3306, mongodb: 27_017 } as const;

export interface CommonProcess {
  readonly service: string;
  /** Only set in a scenario with a `StartupPlan`. A client of the role `setup` ends before all is ready. */
  readonly role?: 'client' | 'setup';
  /** Set by `race` for a client that runs the application in its own process. Not part of a scenario file. */
  readonly hostsApplication?: boolean;
  readonly env?: Readonly<Record<string, string>>;
  /** The services that must be ready, and the clients that must have ended, before this one starts. */
  readonly after?: readonly string[];
  /** How many of the service's hosts wait for the action `join`. */
  readonly standby?: number;
}

/** It runs a Node.js `file`, a `command`, or what `use` names: an installed server, a stand-in or the workload. */
interface HostProcess extends CommonProcess {
  readonly file?: string;
  readonly command?: string;
  readonly use?: string;
  readonly processors?: number;
  /** For the workload: one of these says how it sends its operations. */
  readonly adapter?: string;
  readonly http?: object;
  readonly tcp?: object;
  readonly cli?: object;
  readonly grpc?: object;
}

export interface ProcessHost {
  readonly number: number;
  /** Set in a scenario with `services`. */
  readonly process?: HostProcess;
}

/** Present if hosts start when others are ready, and not only at fixed ticks. */
export interface StartupPlan {
  /** What the scenario's ticks count from: those of acts, workload, clients, heal and end. */
  readonly timeFrom: 'ready' | 'start';
  /** Whether the run ends when its clients have. `endTick` then only says how long a workload needs. */
  readonly endsWithClients: boolean;
  /** Whether the set-up also waits for start-up statements to end. The run must have an observer of sockets. */
  readonly awaitsStatements?: boolean;
}

export function isWorkloadHost({ process }: ProcessHost): boolean {
  return process?.use === 'workload';
}

/** Whether a host runs code under test, and not only a client. */
export function runsApplication(host: ProcessHost | undefined): boolean {
  return host?.process?.role === undefined || host.process.hostsApplication === true;
}

/**
 * For a server with a `command`, in a scenario with a workload.
 * With one processor, many servers would start one worker, and so have no races. Go
 * replaces a stalled thread by itself, and with two processors it would only spin more.
 */
export function withDefaultProcessors<Plan extends HostProcess>(plan: Plan): Plan {
  if (plan.command === undefined || plan.role !== undefined || plan.processors !== undefined) return plan;
  return { ...plan, processors: 2, env: { ...plan.env, GOMAXPROCS: plan.env?.['GOMAXPROCS'] ?? '1' } };
}

/** Whether the process is a real program under the tracer. */
export function isTraced({ command, use = '' }: HostProcess): boolean {
  return command !== undefined || Object.hasOwn(SERVER_PORTS, use);
}

/** Whether the host's server starts only when an action joins it. Such hosts are the last of their service. */
export function isStandby(hosts: readonly ProcessHost[], number: number): boolean {
  const { standby = 0, service } = hosts[number - 1]?.process ?? {};
  return standby > 0 && hosts[number - 1 + standby]?.process?.service !== service;
}

/** Names the hosts of a service `shop` shop1, shop2, …, and hosts without a service n1, n2, … */
export function nameServiceHosts(hosts: readonly ProcessHost[]): readonly string[] {
  const counts = new Map<string, number>();
  return hosts.map(({ number, process }) => {
    if (process === undefined) return `n${number}`;
    const count = (counts.get(process.service) ?? 0) + 1;
    counts.set(process.service, count);
    // The first host of `s3` is not `s31`.
    return `${process.service}${/\d$/.test(process.service) ? '-' : ''}${count}`;
  });
}

/** A process that had to be restarted counts as up once it has run for this long. */
export const STEADY_MS = 5000;

/** `printed` waits only until the command has succeeded on all hosts. */
export type StateGoal = 'printed' | 'equal';
