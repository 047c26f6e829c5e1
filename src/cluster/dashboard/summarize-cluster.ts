/**
 * The header and headline of the live cluster page, as a pure function of what the nodes have just answered.
 *
 * No key is listed. Each node counts its values by range (the arcs of the ring that have the same replicas), with a
 * digest of their versions. A range can be read while a majority of its replicas is up. Its keys have all their
 * replicas if all digests are equal. Its count is exact if a majority agrees, since that has each acknowledged write.
 * Counts cannot show keys that are gone, so a loss comes from the controller, and precedes every other claim.
 * The controller misses earlier losses, and a forced removal that is sent to a node. So all claims are about stored keys.
 */
import { majorityOf } from '../../base/lib/numbers.ts';
import { formatCount, joinWithAnd } from '../../base/lib/words.ts';
import { createCards, findLostOwners, formatNodeList, hasCapacity, type NodeCard } from './card.ts';
import type { ClusterState, ClusterUpdate, RangeCount, RingInfo } from './updates.ts';

export interface ClusterSummary {
  readonly header: string;
  readonly headline: string;
  /** The line below the headline, or ''. */
  readonly outlook: string;
  readonly state: 'safe' | 'degraded' | 'unreadable' | 'unknown';
}

/** How many replicas of a key can be lost while a majority remains. */
export function countSpareReplicas(replicaCount: number): number {
  return replicaCount - majorityOf(replicaCount);
}

export function summarizeCluster(cluster: ClusterState): ClusterSummary {
  const { header, headline, outlook, state } = summarizePresent(cluster);
  const { losses } = cluster.update;
  const warned = [...cluster.statuses.values()].flatMap(({ node_id: id, warning }) => (warning ? id : []));
  const warnings = describeNodes(warned, 'has a warning on its card.', 'have warnings on their cards.');
  const loss = losses.some(({ node_id: id }) => id === null) ? 'Keys were lost' : 'Keys may have been lost';
  return {
    header,
    headline: losses.length === 0 ? headline : `${loss}. ${headline}`,
    outlook: [...describeLosses(losses), outlook, ...warnings].filter(Boolean).join(' '),
    state: losses.length === 0 || state === 'unreadable' ? state : 'degraded',
  };
}

function describeLosses(losses: ClusterUpdate['losses']): readonly string[] {
  const formatTime = (at = 0) => new Date(at).toTimeString().slice(0, 'hh:mm:ss'.length);
  const total = losses.find(({ node_id: id }) => id === null);
  const forced = losses.flatMap(({ node_id: id }) => id ?? []);
  return [
    ...(total ? [`At ${formatTime(total.at)} all nodes had died, and the cluster began again empty.`] : []),
    ...describeNodes(forced, 'was', 'were').map(
      (subject) =>
        `By ${formatTime(losses.at(-1)?.at)}, ${subject} forced out of the ring: writes without another copy are gone.`,
    ),
  ];
}

/** Says what killing a node's process does to the keys. */
export function describeKill(cluster: ClusterState, node: number): string {
  const { in_memory: isInMemory, ring, replica_count: wanted } = cluster.update;
  if (!isInMemory)
    return 'It ends at once, and is started again. What it has written to files stays, even without a sync.';
  const others = findLostNodes(cluster).filter((id) => id !== node);
  const ownerCount = ring?.members.filter(({ state }) => state !== 'joining').length ?? 1;
  const already = describeNodes(others, 'is lost already.', 'are lost already.');
  return [
    `n${node} keeps its data in memory, so its copies are lost, and an empty node takes its place.`,
    ...(others.length < countSpareReplicas(Math.min(wanted, ownerCount))
      ? []
      : [...already, 'This may destroy the last copy of some keys, and they cannot be restored.']),
  ].join(' ');
}

/** Returns the members of the ring that will not return. Without a disk, that is known as soon as a process exits. */
function findLostNodes(cluster: ClusterState): readonly number[] {
  const { in_memory: isInMemory, ring, faults } = cluster.update;
  const exited = faults.flatMap(({ node_id: id, kind }) => (isInMemory && kind === 'ended' ? id : []));
  const members = exited.filter((node) => ring?.members.some(({ node_id: id }) => id === node));
  return [...new Set([...members, ...findLostOwners(cluster).map(({ node }) => node)])];
}

/** Summarizes the keys that the nodes hold now. */
function summarizePresent(cluster: ClusterState): ClusterSummary {
  const { ring, replica_count: wanted } = cluster.update;
  const cards = createCards(cluster);
  const upCount = cards.filter(({ nodeState }) => nodeState === 'up').length;
  const header = `Live cluster, ${upCount} of ${formatCount(cards.length, 'node')} up`;
  if (upCount === 0)
    return { header, headline: 'Nothing can be read: no node is up', outlook: '', state: 'unreadable' };
  if (ring === null) return { header, headline: 'No node reports the ring', outlook: '', state: 'unknown' };
  const survey = surveyCluster(cluster, ring, cards);
  const replicas = formatCount(wanted, 'replica');
  return {
    header: `${header}, ${survey.replicaCount < wanted ? `only ${survey.replicaCount} of ` : ''}${replicas} of each key`,
    outlook: describeOutlook(survey),
    ...judgeKeys(survey, wanted),
  };
}

function surveyCluster(cluster: ClusterState, ring: RingInfo, cards: readonly NodeCard[]) {
  const listMembers = (excluded?: string) =>
    ring.members.filter(({ state }) => state !== excluded).map(({ node_id: id }) => id);
  const [owners, nextOwners] = [listMembers('joining'), listMembers('leaving')];
  const lost = findLostNodes(cluster);
  const listCards = (matches: (card: NodeCard) => boolean) =>
    cards.flatMap((card) =>
      card.node !== undefined && !lost.includes(card.node) && matches(card) ? card.node : [],
    );
  const recovering = listCards(({ nodeState }) => nodeState === 'recovering');
  const silent = listCards(({ nodeState }) => nodeState !== 'up' && nodeState !== 'recovering');
  const absent = [...lost, ...recovering, ...silent];
  const countsByNode = new Map<number, readonly RangeCount[]>();
  for (const { nodeState, reportedStatus: status } of cards)
    if (nodeState === 'up' && status?.ranges !== undefined && status.epoch?.number === ring.epoch)
      countsByNode.set(status.node_id, status.ranges);
  const countAbsent = (nodes: readonly number[]) => nodes.filter((node) => absent.includes(node)).length;
  const lacksMajority = (nodes: readonly number[]) =>
    countAbsent(nodes) > countSpareReplicas(Math.min(cluster.update.replica_count, nodes.length));
  const replicaCount = Math.min(cluster.update.replica_count, owners.length);
  const isCache = hasCapacity(cards);
  return {
    lost,
    recovering,
    silent,
    replicaCount,
    isCache,
    hasLoss: cluster.update.losses.length > 0,
    hasReadCache: cards.some(({ reportedStatus }) => reportedStatus?.cache !== undefined),
    isChanging: ring.pending !== null,
    /** During a change of the ring, a request needs a majority in both rings. */
    mayLackMajority: lacksMajority(owners) || lacksMajority(nextOwners),
    /** A range whose replicas are all absent is counted by no node. */
    mayHideRanges: countAbsent(owners) >= replicaCount,
    /** Owners of an earlier release, with another ring, still counting, or not run by this controller. */
    uncounted: owners.filter((node) => !absent.includes(node) && !countsByNode.has(node)),
    /** Owners that answer the controller, but may not serve clients or other nodes. */
    unready: listCards(
      ({ nodeState, ringRole, reportedStatus, suspectedBy }) =>
        nodeState === 'up' &&
        ringRole === 'owner' &&
        (reportedStatus?.status !== 'ready' || suspectedBy.length > 0),
    ),
    ranges: compareReplicas(countsByNode, isCache),
  };
}

type Survey = Readonly<ReturnType<typeof surveyCluster>>;

/** Returns what the replicas of each range say together. */
function compareReplicas(countsByNode: ReadonlyMap<number, readonly RangeCount[]>, isCache: boolean) {
  const countsByRange = new Map<string, [RangeCount, ...RangeCount[]]>();
  for (const [node, counts] of countsByNode)
    for (const count of counts.filter(({ replicas }) => replicas.includes(node)))
      countsByRange.set(count.replicas.join(), [count, ...(countsByRange.get(count.replicas.join()) ?? [])]);
  return [...countsByRange.values()].map((counts) => {
    const majority = majorityOf(counts[0].replicas.length);
    const countEqual = ({ keys, digest }: RangeCount) =>
      counts.filter((other) => other.keys === keys && other.digest === digest).length;
    // In a cache, one replica's eviction makes a key a miss.
    const agreed = counts.find(
      (count) => countEqual(count) >= Math.max(majority, isCache ? counts.length : 0),
    );
    return {
      keys: agreed?.keys ?? (isCache ? Math.min : Math.max)(...counts.map(({ keys }) => keys)),
      isExact: agreed !== undefined,
      isReadable: counts.length >= majority,
      isUnanimous: countEqual(counts[0]) === counts.length,
    };
  });
}

const sumKeys = (ranges: Survey['ranges']): number => ranges.reduce((sum, { keys }) => sum + keys, 0);
const formatKeyCount = (count: number): string =>
  `${count.toLocaleString('en')} ${count === 1 ? 'key' : 'keys'}`;

/** Returns a clause such as `n2 and n3 are lost`, or none if there are no nodes. */
function describeNodes(nodes: readonly number[], singular: string, plural: string): readonly string[] {
  return nodes.length === 0 ? [] : [`${formatNodeList(nodes)} ${nodes.length === 1 ? singular : plural}`];
}

function judgeKeys(survey: Survey, wanted: number): Pick<ClusterSummary, 'headline' | 'state'> {
  const { ranges, replicaCount } = survey;
  const outages = [
    ...describeNodes(survey.lost, 'is lost', 'are lost'),
    ...describeNodes(survey.silent, 'does not reply', 'do not reply'),
    ...describeNodes(survey.recovering, 'is recovering', 'are recovering'),
  ];
  const uncounted = describeNodes(
    survey.uncounted,
    'gives no count of keys for the current ring',
    'give no count of keys for the current ring',
  );
  const explain = (claim: string, reasons: readonly string[], state: ClusterSummary['state']) => ({
    headline: `${claim}: ${reasons.join(', and ')}`,
    state,
  });
  const total = formatKeyCount(sumKeys(ranges));
  const unreadableCount = sumKeys(ranges.filter(({ isReadable }) => !isReadable));
  const unlessCached = survey.hasReadCache ? ', except perhaps from a cache' : '';
  const andMore = survey.mayHideRanges ? ', and there may be more' : '';
  if (uncounted.length === 0 && unreadableCount > 0)
    return explain(
      `About ${unreadableCount.toLocaleString('en')} of ${total} cannot be read${unlessCached}${andMore}`,
      outages,
      'unreadable',
    );
  if (survey.mayLackMajority) return explain('Some keys may not be readable', outages, 'degraded');
  const doubts = [...uncounted, ...describeNodes(survey.unready, 'is not ready', 'are not ready')];
  if (doubts.length > 0)
    return explain('It is not known whether all keys can be read', [...outages, ...doubts], 'unknown');
  const problems = [
    ...outages,
    ...(replicaCount < wanted ? [`each key has only ${replicaCount} of ${wanted} replicas`] : []),
    ...(survey.isChanging ? ['the ring is changing'] : []),
  ];
  const caveats = [
    ...problems,
    ...(ranges.every(({ isUnanimous }) => isUnanimous) ? [] : ['replicas differ']),
  ];
  const though = caveats.length === 0 ? '' : `, though ${joinWithAnd(caveats)}`;
  const isExact = ranges.every((range) => range.isExact);
  const state = problems.length > 0 ? 'degraded' : 'unknown';
  if (survey.isCache)
    return { headline: `The cache holds ${isExact ? '' : 'about '}${total}${though}`, state };
  const subject = describeStoredKeys(sumKeys(ranges), isExact);
  if (subject === undefined) return { headline: `There are no keys under /kv${though}`, state };
  return though === '' && !survey.hasLoss
    ? { headline: `${subject} safe`, state: 'safe' }
    : { headline: `${subject} readable${though}`, state };
}

/** Returns undefined if there are none. */
function describeStoredKeys(count: number, isExact: boolean): string | undefined {
  if (isExact && count === 0) return undefined;
  return `${isExact ? 'The' : 'About'} ${formatKeyCount(count)} stored now ${count === 1 ? 'is' : 'are'}`;
}

/** Says whether data may be lost, and when it is readable again. */
function describeOutlook(survey: Survey): string {
  const { lost, silent, recovering, isCache, mayLackMajority, ranges } = survey;
  const awaited = describeNodes([...silent, ...recovering], 'is back', 'are back');
  if (lost.length > 0) return `Writes that only ${formatNodeList(lost)} had may be lost.`;
  if (isCache)
    return 'A full node evicts its least recently used keys. A key that one replica has evicted soon gives 404.';
  if (mayLackMajority) return `What is stored is readable again when ${awaited}.`;
  return awaited.length > 0 || ranges.every(({ isUnanimous }) => isUnanimous)
    ? ''
    : 'Replicas differ during writes, and until a node has caught up.';
}
