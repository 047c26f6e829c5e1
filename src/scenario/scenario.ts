import type { Level } from '../base/model/operation.ts';
import type { Ticks } from '../base/model/time.ts';
import type { Plan, PlannedHost, PlannedNetwork } from '../sim/plan.ts';
import type { Expectation } from './expectation.ts';
import type { FindingRecord } from './finding.ts';
import type { ServiceName } from './maelstrom/services.ts';
import type { ProcessHost, StartupPlan } from './processes.ts';
import { isStandby, isWorkloadHost, runsApplication } from './processes.ts';
import type { CustomProtocol } from './protocol-program.ts';

/** The complete plan of one simulated run, built from a testcase and a seed. It is all that a run needs. */
export interface Scenario extends Plan {
  /** The claim that the scenario tests. */
  readonly title: string;
  /** Why the claim should hold. Empty if the file does not say. */
  readonly why: string;
  /** Where the claim comes from, such as a paper. May be empty. */
  readonly source: string;
  /** Which grader scores the run, for classic (`.conf`) testcases. */
  readonly grading: ClassicGrading | undefined;
  /** Set for a `.conf` file, and by `checkState`: the run also fails if its nodes reach an impossible state. */
  readonly checksState?: true | undefined;
  /** Whether the run also measures its costly facts. Not part of a scenario file. */
  readonly isExperiment?: true;
  /** The day or time at which wall clocks start. `getEpochMs` has the default. */
  readonly date?: string;
  readonly settings: SettingsOverrides;
  /** The names in `settings` that the user has written, if a swarm or the size of a `.conf` file supplies others. Not part of a scenario file. */
  readonly statedSettings?: readonly string[];
  readonly hosts: readonly HostPlan[];
  /** User code that the hosts run instead of the built-in store. */
  readonly protocol?: CustomProtocol;
  /** Makes an uncaught exception crash the node or process, not end the run. `restart` is the ticks until it restarts. */
  readonly onError?: 'crash' | { readonly restart: number };
  readonly startup?: StartupPlan;
  readonly network: NetworkOptions;
  /**
   * How long after `endTick` the cluster may take to serve again. If set, processes that end by themselves are
   * restarted, and the `RECOVERY_CHECKERS` judge the final reads.
   */
  readonly recoveryTicks?: number;
  /** For a `.conf` file with `--loss` or `--set`, which has no `expect`: whether `--allow-lost-keys` is given. */
  readonly allowsLostKeys?: boolean;
  readonly expectations: readonly Expectation[];
  readonly finding?: FindingRecord;
  /** Notes for the user, such as settings of a classic testcase that were ignored. */
  readonly remarks: readonly string[];
  /** Those of them that advise on the file's swarm, which a shrunk scenario lacks. Not part of a scenario file. */
  readonly swarmRemarks?: readonly string[];
}

export function runsBuiltInStore({ protocol, hosts }: Pick<Scenario, 'protocol' | 'hosts'>): boolean {
  return (protocol ?? hosts[0]?.process) === undefined;
}

/** Returns a tick of the trace that the run does not go beyond. With a `startup` or final reads, only the run can tell. */
export function getLastTick({ startup, endTick, workload }: Scenario): number {
  return startup === undefined && !workload?.finalReads ? endTick - 1 : Number.MAX_SAFE_INTEGER;
}

/** What holds for the network throughout a run. */
export interface NetworkOptions extends PlannedNetwork {
  /** For services: when a server wakes only once for the packets of a millisecond. */
  readonly batches?: 'final-reads' | 'always';
}

/** The graders of classic testcases. */
export const CLASSIC_GRADINGS = [
  'create',
  'read',
  'update',
  'delete',
  'single-failure',
  'multi-failure',
  'lossy-single-failure',
] as const;
export type ClassicGrading = (typeof CLASSIC_GRADINGS)[number];

/** A simulated machine: when it starts, and what it runs. */
export interface HostPlan extends PlannedHost, ProcessHost {
  /** Whether this is a seed node, which new nodes contact to join the cluster. */
  readonly introducer: boolean;
  /** Set if the host joins the running cluster later instead of being a founding member. */
  readonly joins?: true;
  /** The failure domain. Hosts in one zone are expected to fail together. */
  readonly zone?: string;
  /** Multiplies the host's number of tokens on the ring. Defaults to 1. */
  readonly weight?: number;
  /** Set if the host provides one of Maelstrom's built-in services instead of running a node. */
  readonly service?: ServiceName;
}

/**
 * The settings in which a scenario differs from its profile. These are the ones that shorthands and swarms
 * set. The store adds the others with `declare module`, and hands the parser the schema of them all.
 */
export interface SettingsOverrides {
  readonly runLikeServer?: boolean;
  readonly replicas?: number;
  readonly quorum?: number;
  readonly readQuorum?: number | undefined;
  readonly writeQuorum?: number | undefined;
  readonly tokensPerNode?: number;
  readonly level?: Level;
  readonly agreedRing?: boolean;
  readonly gossipIntervalTicks?: Ticks;
  readonly gossipFanout?: number;
  readonly suspectAfterTicks?: Ticks;
  readonly removeAfterTicks?: Ticks;
}

/** Whether the run begins with a set-up that is the same under every seed, and in which no fault happens. */
export function hasSharedSetUp({ startup }: Pick<Scenario, 'startup'>): boolean {
  return startup?.timeFrom === 'ready';
}

/** Returns the hosts that get the operations of the workload, until an action changes the members. */
export function listTargetHosts(scenario: Scenario): readonly number[] {
  return listPossibleTargets(scenario).filter((host) => !isStandby(scenario.hosts, host));
}

export function listPossibleTargets({ hosts, workload }: Scenario): readonly number[] {
  const isTarget = ({ process, service }: HostPlan): boolean =>
    process === undefined ? service === undefined : workload?.target?.includes(process.service) === true;
  return hosts.filter(isTarget).map(({ number }) => number);
}

/** Returns the hosts of all services, without clients, standby hosts and the workload. */
export function listServerHosts({ hosts }: Scenario): readonly number[] {
  return hosts
    .filter((host) => runsApplication(host) && !isWorkloadHost(host) && !isStandby(hosts, host.number))
    .map(({ number }) => number);
}

function findWorkloadProcess(hosts: readonly ProcessHost[]): ProcessHost['process'] {
  return hosts.find(isWorkloadHost)?.process;
}

export function hasAdapter({ hosts }: Scenario): boolean {
  return findWorkloadProcess(hosts)?.adapter !== undefined;
}

/** Whether the scenario says how operations are sent, and does not rely on the default routes. */
export function hasOwnRequests({ hosts }: Scenario): boolean {
  const { adapter, http, tcp, cli, grpc } = findWorkloadProcess(hosts) ?? {};
  return (adapter ?? http ?? tcp ?? cli ?? grpc) !== undefined;
}

/** The default routes have no conditional write, so the history must not claim one. */
export function isSentAsPut(scenario: Scenario, kind: string): boolean {
  return (
    (kind === 'create' || kind === 'update') &&
    scenario.hosts.some(isWorkloadHost) &&
    !hasOwnRequests(scenario)
  );
}

export function needsStore({ workload, acts }: Scenario): boolean {
  return workload !== undefined || acts.some(({ kind }) => kind === 'request');
}
