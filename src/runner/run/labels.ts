/** Texts for people, in place of those that stay fixed because JSON files and the keys of failures hold them. */
import { formatCount } from '../../base/lib/words.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** The criteria of READ and UPDATE. `%` stands for the operation. */
const CLAIM_LABELS = Object.entries({
  'in the whole group % succeeds at every replica': '% succeeds when all nodes are up',
  'with the TERTIARY failed % succeeds at the other two replicas':
    '% succeeds when one of three replicas is down',
  'with two of three replicas failed % fails, and says so once':
    '% fails when two of three replicas are down',
  'once the copies are restored % succeeds again': '% succeeds again after the replicas are restored',
  'with a node failed that is no replica % succeeds at every replica':
    '% succeeds after a non-replica crashes',
  '% of a key that was never created fails': '% fails for a key that was never created',
}).flatMap((texts) => ['a read', 'an update'].map((name) => texts.map((text) => text.replace('%', name))));

/** Returns the label of a grading criterion. Most criteria are their own label. */
export function getClaimLabel(claim: string): string {
  return CLAIM_LABELS.find(([fixed]) => fixed === claim)?.[1] ?? claim;
}

/** Formats the title of a classic testcase, such as `quorum reads on 10 nodes`. Other titles stay as they are. */
export function formatTitle({ title, grading, hosts }: Scenario): string {
  const isCrud = title.startsWith(`${grading} in a group of `);
  return isCrud ? `quorum ${grading}s on ${formatCount(hosts.length, 'node')}` : title;
}
