import type { HostSchemas } from './hosts.ts';
import { integer, LEVELS, oneOf, text, tick } from './scalars.ts';
import { choice, listOf, objectOf, optional } from './schema-builders.ts';
import { withCheck } from './with-check.ts';

/** The maximum number of hosts in a scenario. */
export const MAX_GROUP_SIZE = 10_000;
export const DEFAULT_NODES = 5;
/** The replication factor and quorum of all profiles. */
export const DEFAULT_REPLICAS = 3;
export const DEFAULT_QUORUM = 2;

/** Builds the schema of a scenario file's `cluster` section: the hosts, when they start, and how data is replicated. */
export function clusterField({ hostList }: HostSchemas) {
  const startsInGroups = objectOf({
    together: optional(integer(1, MAX_GROUP_SIZE), 'number of hosts that start at once', 4),
    every: optional(integer(0, 100_000, ' of ticks'), 'ticks until the next ones start', 1),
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
      nodes: optional(integer(1, MAX_GROUP_SIZE), 'number of hosts, n1 … nN', DEFAULT_NODES),
      replicas: optional(integer(1, 100), 'replication factor N; a quorum is its majority'),
      tokens: optional(integer(1, 4096), 'virtual nodes (tokens) of each node on the ring'),
      starts: optional(starts, 'when the hosts start', { together: 4, every: 1 }),
      zones: optional(
        listOf(text(40, 1), 'a list of zones', 1),
        'zones of the hosts, in turn; none if left out',
      ),
      weights: optional(
        listOf(integer(1, 64), 'a list of weights', 1),
        'weights of the hosts, in turn: a node of weight 2 has twice the tokens',
      ),
      names: optional(
        listOf(text(64, 1), 'a list of names', 1),
        'names of the clusters that the hosts belong to, in turn',
      ),
      introducers: optional(hostList, 'hosts that new nodes ask to join (introducers)', ['n1']),
      consistency: optional(
        oneOf(LEVELS),
        'consistency level of operations that name none; quorum by default',
      ),
    }),
    ({ nodes, starts: startTicks, zones = [], weights = [], names = [] }, reportError) => {
      const checkLength = (name: string, values: readonly unknown[]) => {
        if (values.length > nodes)
          reportError([name], `${values.length} ${name} for ${nodes} hosts`, `at most ${nodes}`);
      };
      checkLength('zones', zones);
      checkLength('weights', weights);
      checkLength('names', names);
      if (Array.isArray(startTicks) && startTicks.length !== nodes) {
        reportError(
          ['starts'],
          `${startTicks.length} starts for ${nodes} hosts`,
          `a list of ${nodes} ticks, one for each host`,
        );
      }
    },
  );
}
