import type { HostSchemas } from '../fields/hosts.ts';
import { consistencyLevel, integer, text, tick } from '../fields/scalars.ts';
import { choice, listOf, objectOf, optional } from '../fields/schema-builders.ts';
import { withCheck } from '../fields/with-check.ts';

/** The maximum number of hosts in a scenario. */
export const MAX_HOST_COUNT = 10_000;
export const DEFAULT_NODE_COUNT = 5;
/** By default, hosts start in groups of four, one tick apart. */
export const DEFAULT_STARTS = { together: 4, every: 1 };
/** The replication factor and quorum of all profiles. */
export const DEFAULT_REPLICAS = 3;
export const DEFAULT_QUORUM = 2;

/** Builds the schema of a scenario file's `cluster` section: the hosts, when they start, and how data is replicated. */
export function createClusterField({ hostList }: HostSchemas) {
  const startsInGroups = objectOf({
    together: optional(integer(1, MAX_HOST_COUNT), 'hosts that start at once', DEFAULT_STARTS.together),
    every: optional(integer(0, 100_000, 'ticks'), 'interval between two groups', DEFAULT_STARTS.every),
  });
  const tickPerHost = listOf(tick, 'a list of ticks, one for each host');
  const starts = choice(
    'a tick, a list with one for each host, or { together, every }',
    [tick, tickPerHost, startsInGroups],
    (input) => {
      if (Array.isArray(input)) return tickPerHost;
      return typeof input === 'object' && input !== null ? startsInGroups : tick;
    },
  );
  const cluster = objectOf({
    nodes: optional(integer(1, MAX_HOST_COUNT), 'number of hosts, n1 … nN', DEFAULT_NODE_COUNT),
    replicas: optional(integer(1, 100), 'replication factor N; a quorum is its majority'),
    tokens: optional(integer(1, 4096), 'virtual nodes (tokens) of each node on the ring'),
    starts: optional(starts, 'start ticks of the hosts', DEFAULT_STARTS),
    zones: optional(
      listOf(text(1, 40), 'a list of zones', 1),
      'zones, assigned to hosts round-robin; none by default',
    ),
    weights: optional(
      listOf(integer(1, 64), 'a list of weights', 1),
      'weights, assigned to hosts round-robin; weight 2 doubles the tokens',
    ),
    names: optional(
      listOf(text(1, 64), 'a list of names', 1),
      'cluster names, assigned to hosts round-robin, to test that separate clusters do not merge',
    ),
    introducers: optional(hostList, 'hosts that new nodes contact to join the cluster', ['n1']),
    consistency: optional(consistencyLevel, 'default consistency level; quorum if omitted'),
  });
  return withCheck(cluster, ({ nodes: hostCount, ...fields }, reportError) => {
    // These lists are assigned round-robin, so they may be shorter than the cluster, but not longer.
    for (const name of ['zones', 'weights', 'names'] as const) {
      const { length } = fields[name] ?? [];
      if (length > hostCount)
        reportError([name], `${length} ${name} for ${hostCount} hosts`, `at most ${hostCount}`);
    }
    if (Array.isArray(fields.starts) && fields.starts.length !== hostCount) {
      const problem = `${fields.starts.length} starts for ${hostCount} hosts`;
      reportError(['starts'], problem, `a list of ${hostCount} ticks, one for each host`);
    }
  });
}
