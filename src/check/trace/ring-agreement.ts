import { count } from '../../lib/words.ts';
import { addToList } from '../collections.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, undecided } from '../verdict.ts';
import type { TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';

export interface AgreementOptions {
  /** Returns the name of a node's cluster. By default all nodes are in one cluster. */
  readonly clusterOf?: (node: number) => string;
}

/** A live node's report of its member list and records at the end of the run. */
type Survey = TraceIndex['surveys'][number];

/**
 * Checks that at the end of the run, all live nodes of a cluster have the same member list. That list must
 * include every live node of the cluster and no node of another cluster. The ring is a pure function of the
 * members, so the nodes then agree on the ring too. `checkDetectorCompleteness` checks that dead nodes are
 * removed.
 */
export function checkRingAgreement(
  { surveys }: TraceIndex,
  { clusterOf = () => '' }: AgreementOptions = {},
): Judgement {
  const clusters = new Map<string, Survey[]>();
  for (const survey of surveys) addToList(clusters, clusterOf(survey.node), survey);
  let verdict: Verdict<TraceWitness> =
    surveys.length === 0 ? undecided('no live node was surveyed at the end') : holds;
  for (const [cluster, clusterSurveys] of clusters) {
    const clusterVerdict = judge(clusterSurveys, (node) => clusterOf(node) === cluster);
    if (verdict.kind === 'holds') verdict = clusterVerdict;
  }
  return { verdict, seen: count(surveys.length, 'ring view') };
}

function judge(surveys: readonly Survey[], isInCluster: (node: number) => boolean): Verdict<TraceWitness> {
  const [firstSurvey, ...otherSurveys] = surveys;
  if (firstSurvey === undefined) return holds;
  // A witness needs only the member lists.
  const withoutRecords = (survey: Survey) => ({ ...survey, records: [] });
  for (const otherSurvey of otherSurveys) {
    if (otherSurvey.members.join() === firstSurvey.members.join()) continue;
    return broken({
      kind: 'live nodes see different rings',
      why: `node ${firstSurvey.node} sees the members ${firstSurvey.members.join(', ')}, node ${otherSurvey.node} ${otherSurvey.members.join(', ')}`,
      events: [withoutRecords(firstSurvey), withoutRecords(otherSurvey)],
    });
  }
  const foreignNode = firstSurvey.members.find((member) => !isInCluster(member));
  if (foreignNode !== undefined)
    return broken({
      kind: 'a node of another cluster is in the ring',
      why: `node ${foreignNode} is of another cluster, and the members are ${firstSurvey.members.join(', ')}`,
      events: [withoutRecords(firstSurvey)],
    });
  const unlistedSurvey = surveys.find(({ node }) => !firstSurvey.members.includes(node));
  if (unlistedSurvey === undefined) return holds;
  return broken({
    kind: 'a live node is in no ring',
    why: `node ${unlistedSurvey.node} is up, and the members are ${firstSurvey.members.join(', ')}`,
    events: [withoutRecords(firstSurvey), withoutRecords(unlistedSurvey)],
  });
}
