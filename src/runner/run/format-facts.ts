/** Puts the facts of a run into words, for the terminal and the player. */

import { majorityOf } from '../../base/lib/numbers.ts';
import { formatCount, formatRanges } from '../../base/lib/words.ts';
import { doQuorumsOverlap, getQuorumSize } from '../../base/model/quorums.ts';
import { SETTLE_TICKS } from '../../scenario/own-node.ts';
import type { RunFacts } from './simulate.ts';

export type FactLine = readonly [label: string, text: string];

const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

const UNCHECKED_WARNINGS: Readonly<Record<NonNullable<RunFacts['unchecked']>, string>> = {
  unsettled: 'the ring has not settled by the end, so the places of the keys were not checked',
  restarted: 'a node has restarted, so the state of the built-in nodes was not checked',
  'no-table': "no node has a key in MP2Node's ht, so the state of the nodes was not checked",
  short: `the run does not end with ${SETTLE_TICKS} ticks without faults and requests, so the members and the final copies were not checked`,
};

/** Returns the lines `keys`, `members` and `repair`. A run without keys has no first line. */
export function formatFacts(facts: RunFacts): readonly FactLine[] {
  const { keys, deletedKeys } = facts.figures;
  return [
    ...(keys + deletedKeys === 0 ? [] : [['keys', formatKeys(facts)] as const]),
    ['members', formatMembers(facts)],
    ['repair', formatRepair(facts)],
  ];
}

/** Returns what must be said beside the verdict, since it need not fail the run. The worst comes first. */
export function formatFactWarnings(facts: RunFacts): readonly string[] {
  const { groups, falseRemovals } = facts.figures;
  const split =
    facts.settings.knockEveryRounds === 0 && falseRemovals > 0
      ? `the group has SPLIT for good into ${groups} parts; to let them rejoin, set knockEveryRounds=4, which makes nodes contact removed members`
      : `the group is SPLIT into ${groups} parts at the end`;
  return [
    formatLostKeys(facts),
    facts.returnedKeys && formatReturned(facts.returnedKeys),
    facts.isSplit && split,
    formatQuorumWarning(facts.settings),
    facts.secondReply,
    facts.unchecked && UNCHECKED_WARNINGS[facts.unchecked],
  ].filter((warning) => typeof warning === 'string');
}

export function formatLostKeys({ figures: { lostKeys, keys } }: RunFacts): string | undefined {
  if (lostKeys === 0) return undefined;
  return `${lostKeys} of ${formatCount(keys, 'key')} ${lostKeys === 1 ? 'is' : 'are'} LOST`;
}

export function formatQuorumWarning({ quorum, ...rest }: RunFacts['settings']): string | undefined {
  if (quorum === undefined) return undefined;
  const settings = { quorum, ...rest };
  if (doQuorumsOverlap(settings)) return undefined;
  const { replicas, readQuorum, writeQuorum } = settings;
  const problem = `among ${replicas} replicas need not overlap, so a read can miss a write`;
  if ((readQuorum ?? writeQuorum) === undefined)
    return `quorums of ${quorum} ${problem}; the setting quorum=${majorityOf(replicas)} is a majority`;
  const sizes = `R = ${getQuorumSize(settings, 'read')} and W = ${getQuorumSize(settings, 'write')}`;
  return `quorums of ${sizes} ${problem}; they do if readQuorum + writeQuorum exceeds ${replicas}`;
}

function formatKeys({
  figures,
  settings: { replicas },
  fatalCrashes,
  returnedKeys = 0,
  violations,
}: RunFacts): string {
  const { keys, replicatedKeys, underReplicatedKeys, lostKeys, deletedKeys } = figures;
  // The figures count the copies on all nodes, whether or not those are the replicas.
  const [one, several] =
    violations.length > 0 ? ['copy somewhere', 'copies somewhere'] : ['replica', 'replicas'];
  const wrongCopy = violations.find(({ key }) => key !== undefined);
  const copies = `${NUMBER_WORDS[replicas] ?? replicas} current ${replicas === 1 ? one : several}`;
  return [
    keys > 0 && `${replicatedKeys} of ${keys} ${replicatedKeys === 1 ? 'has' : 'have'} ${copies}`,
    underReplicatedKeys > 0 && formatCount(underReplicatedKeys, 'has fewer', 'have fewer'),
    lostKeys > 0 && formatCount(lostKeys, 'is LOST', 'are LOST') + formatLossCause(fatalCrashes),
    deletedKeys > returnedKeys && formatCount(deletedKeys - returnedKeys, 'is deleted', 'are deleted'),
    returnedKeys > 0 && formatReturned(returnedKeys),
    wrongCopy?.kind,
  ]
    .filter(Boolean)
    .join('; ');
}

function formatReturned(count: number): string {
  return `${formatCount(count, 'deleted key has', 'deleted keys have')} RETURNED`;
}

export function formatLossCause(crashes: RunFacts['fatalCrashes']): string {
  const [first] = crashes;
  if (first === undefined) return '';
  if (crashes.length === 1) return `, since node ${first.node} crashed`;
  const when = crashes.every(({ tick }) => tick === first.tick)
    ? 'together'
    : 'before their copies were restored';
  return `, since nodes ${formatRanges(crashes.map(({ node }) => node))} crashed ${when}`;
}

function formatMembers({ figures: { liveNodes, falseRemovals }, ringSizes }: RunFacts): string {
  const removals =
    falseRemovals === 0
      ? 'no live node was removed'
      : `a live node was removed ${falseRemovals === 1 ? 'once' : `${falseRemovals} times`}`;
  if (liveNodes === 0) return `no node is running; ${removals}`;
  const [largest, smallest] = [ringSizes[0], ringSizes.at(-1)];
  const sizes = largest === smallest ? `${largest}` : `${smallest} to ${largest}`;
  const rings = ringSizes.length === 1 ? 'one ring' : `${ringSizes.length} different rings`;
  const isWhole = ringSizes.length === 1 && largest === liveNodes;
  return `${rings} of ${sizes}${isWhole ? '' : `, with ${formatCount(liveNodes, 'node')} running`}; ${removals}`;
}

function formatRepair({ figures, repairDelay }: RunFacts): string {
  const { crashes, unnoticedCrashes, detectionTicks, repairTicks, unrepairedKeys } = figures;
  if (crashes === 0) return 'no node crashed';
  const subject = crashes === 1 ? 'the crash was' : 'crashes were';
  let detection = `${formatCount(crashes, 'crash', 'crashes')}; either no running node had the crashed node as a member, or it came back before all had removed it`;
  if (unnoticedCrashes > 0)
    detection = `${crashes === 1 ? subject : `${unnoticedCrashes} of ${crashes} ${subject}`} NOT noticed by all nodes`;
  else if (detectionTicks !== null)
    detection = `${subject} noticed within ${formatCount(detectionTicks, 'tick')}`;
  if (repairDelay !== undefined)
    return `${detection}, and copies of ${formatCount(unrepairedKeys, 'key')} are still missing, since ${repairDelay}`;
  if (unrepairedKeys > 0)
    return `${detection}, and copies of ${formatCount(unrepairedKeys, 'key')} were NOT restored`;
  if (repairTicks === null || unnoticedCrashes > 0) return detection;
  const repair = figures.underReplicatedKeys > 0 ? 'the last copies were made' : 'copies were restored';
  return `${detection}, and ${repair} ${repairTicks === 0 ? 'by then' : `${formatCount(repairTicks, 'tick')} later`}`;
}
