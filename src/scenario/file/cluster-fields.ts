import type { HostSchemas } from './hosts.ts';
import { integer, LEVELS, oneOf, text, tick } from './scalars.ts';
import { choice, listOf, objectOf, optional } from './schema-builders.ts';
import { withCheck } from './with-check.ts';

/** The maximum number of hosts in a scenario. */
export const MAX_HOST_COUNT = 10_000;
export const DEFAULT_NODES = 5;
/** The replication factor and quorum of all profiles. */
export const DEFAULT_REPLICAS = 3;
export const DEFAULT_QUORUM = 2;

/** Builds the schema of a scenario file's `cluster` section: the hosts, when they start, and how data is replicated. */
export function clusterField({ hostList }: HostSchemas) {
  const startsInGroups = objectOf({
    together: optional(integer(1, MAX_HOST_COUNT), 'number of hosts that start at once', 4),
    every: optional(integer(0, 100_000, 'ticks'), 'interval between two groups of hosts', 1),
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
  return withCheck(
    objectOf({
      nodes: optional(integer(1, MAX_HOST_COUNT), 'number of hosts, n1 … nN', DEFAULT_NODES),
      replicas: optional(integer(1, 100), 'replication factor N; a quorum is its majority'),
      tokens: optional(integer(1, 4096), 'virtual nodes (tokens) of each node on the ring'),
      starts: optional(starts, 'start ticks of the hosts', { together: 4, every: 1 }),
      zones: optional(
        listOf(text(40, 1), 'a list of zones', 1),
        'zones, assigned to hosts round-robin; none by default',
      ),
      weights: optional(
        listOf(integer(1, 64), 'a list of weights', 1),
        'weights, assigned to hosts round-robin; weight 2 doubles the tokens',
      ),
      names: optional(
        listOf(text(64, 1), 'a list of names', 1),
        'cluster names, assigned to hosts round-robin',
      ),
      introducers: optional(hostList, 'hosts that new nodes ask to join (introducers)', ['n1']),
      consistency: optional(oneOf(LEVELS), 'default consistency level; quorum if omitted'),
    }),
    ({ nodes: hostCount, starts: startTicks, zones = [], weights = [], names = [] }, reportError) => {
      // These lists are assigned to the hosts round-robin, so they may be shorter than the cluster, but not longer.
      const checkLength = (name: string, values: readonly unknown[]) => {
        if (values.length > hostCount)
          reportError([name], `${values.length} ${name} for ${hostCount} hosts`, `at most ${hostCount}`);
      };
      checkLength('zones', zones);
      checkLength('weights', weights);
      checkLength('names', names);
      if (Array.isArray(startTicks) && startTicks.length !== hostCount) {
        reportError(
          ['starts'],
          `${startTicks.length} starts for ${hostCount} hosts`,
          `a list of ${hostCount} ticks, one for each host`,
        );
      }
    },
  );
}
