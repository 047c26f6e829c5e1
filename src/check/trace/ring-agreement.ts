import { count } from '../../lib/words.ts';
import { addToList } from '../collections.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, undecided } from '../verdict.ts';
import type { TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';

export interface AgreementOptions {
  /** The cluster of a node. Default: there is only one. */
  readonly clusterOf?: (node: number) => string;
}

type Survey = TraceIndex['surveys'][number];

/**
 * At the end, all running nodes of a cluster see the same members: all running nodes of the cluster, and none of another
 * one. The ring is a pure function of its members, so equal members have equal preference lists.
 * Whether failed nodes were removed is checked by detector completeness.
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
    const judged = judge(clusterSurveys, (node) => clusterOf(node) === cluster);
    if (verdict.kind === 'holds') verdict = judged;
  }
  return { verdict, seen: count(surveys.length, 'ring view') };
}

function judge(surveys: readonly Survey[], isOwn: (node: number) => boolean): Verdict<TraceWitness> {
  const [firstSurvey, ...otherSurveys] = surveys;
  if (firstSurvey === undefined) return holds;
  const withoutRecords = (survey: Survey) => ({ ...survey, records: [] });
  for (const otherSurvey of otherSurveys) {
    if (otherSurvey.members.join() === firstSurvey.members.join()) continue;
    return broken({
      kind: 'live nodes see different rings',
      why: `node ${firstSurvey.node} sees the members ${firstSurvey.members.join(', ')}, node ${otherSurvey.node} ${otherSurvey.members.join(', ')}`,
      events: [withoutRecords(firstSurvey), withoutRecords(otherSurvey)],
    });
  }
  const foreignNode = firstSurvey.members.find((member) => !isOwn(member));
  if (foreignNode !== undefined)
    return broken({
      kind: 'a node of another cluster is in the ring',
      why: `node ${foreignNode} is of another cluster, and the members are ${firstSurvey.members.join(', ')}`,
      events: [withoutRecords(firstSurvey)],
    });
  const outsider = surveys.find(({ node }) => !firstSurvey.members.includes(node));
  if (outsider === undefined) return holds;
  return broken({
    kind: 'a live node is in no ring',
    why: `node ${outsider.node} is up, and the members are ${firstSurvey.members.join(', ')}`,
    events: [withoutRecords(firstSurvey), withoutRecords(outsider)],
  });
}
