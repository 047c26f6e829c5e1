/** Texts for people, in place of those that stay fixed because JSON files and the keys of failures hold them. */
import { formatCount } from '../../base/lib/words.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** `%` stands for the operation of READ or UPDATE. */
const LABELS = Object.entries({
  'in the whole group % succeeds at every replica': '% succeeds when all nodes are up',
  'with the TERTIARY failed % succeeds at the other two replicas':
    '% succeeds when one of three replicas is down',
  'with two of three replicas failed % fails, and says so once':
    '% fails when two of three replicas are down',
  'once the copies are restored % succeeds again': '% succeeds again after the replicas are restored',
  'with a node failed that is no replica % succeeds at every replica':
    '% succeeds after a non-replica crashes',
  '% of a key that was never created fails': '% fails for a key that was never created',
  'an acknowledged write is lost: a power failure drops it from a file, despite a sync':
    'an acknowledged write is lost: it was synced, but a power failure still drops it from a file',
  // The findings of earlier releases have this summary.
  'an acknowledged write reaches a file, but is missing after a restart': 'an acknowledged write is lost',
}).flatMap((texts) => ['a read', 'an update'].map((name) => texts.map((text) => text.replace('%', name))));

/** Returns the label of a grading criterion, or of a cause that `grade` names. Most are their own label. */
export function getLabel(text: string): string {
  return LABELS.find(([fixed]) => fixed === text)?.[1] ?? text;
}

/** Formats the title of a classic testcase, such as `quorum reads on 10 nodes`. Other titles stay as they are. */
export function formatTitle({ title, grading, hosts }: Scenario): string {
  const isCrud = title.startsWith(`${grading} in a group of `);
  return isCrud ? `quorum ${grading}s on ${formatCount(hosts.length, 'node')}` : title;
}

/** Rewords counts of log lines, such as `50 × 3 server success + 1 coordinator success`. Other texts stay as they are. */
export function getSeenLabel(seen: string): string {
  if (!/ \+ (?:\d+|no) coordinator/.test(seen)) return seen;
  return seen
    .replace(/^\d+ \u00d7 /, 'for each key, ')
    .replace(/(\d+) (?:server|(coordinator))/g, (_, count, role) => formatCount(+count, role ?? 'replica'))
    .replace(/ (?:success|(fail))(?= \+| instead| \(|$)/g, (_, fail) => (fail ? ' failed' : ' succeeded'))
    .replace('no server +', 'no replica answered +')
    .replace('+ no coordinator', '+ no coordinator answered')
    .replaceAll('+ 1 coordinator', '+ the coordinator')
    .replaceAll(' + ', ', ')
    .replace(' instead of ', '; expected: ');
}
