import { formatCount, joinWithAnd } from '../../../base/lib/words.ts';
import type { ServicesRun } from './services-run.ts';

/** The sentence on top of the page: the pattern in the traffic, or else the failure, or else the outcome. */
export function formatServicesHeadline({ traffic, cluster, checks, verdict }: ServicesRun): string {
  if (cluster && (verdict === 'holds' || checks.some(({ why }) => why !== ''))) return cluster.headline;
  if (traffic.failure !== undefined) return traffic.clash?.sentence ?? `failed: ${traffic.failure.text}`;
  const unmet = checks.filter(({ met }) => !met);
  const undecided = unmet.filter((check) => check.verdict === 'undecided');
  const list = (rows: typeof checks): string => joinWithAnd(rows.map(({ checker }) => checker));
  if (unmet.length > undecided.length)
    return `The testcase expects another result of ${list(unmet.filter((check) => !undecided.includes(check)))}.`;
  if (verdict === 'undecided') return `The run does not decide ${list(undecided)}.`;
  const requestCount = traffic.lanes.filter(({ request }) => request !== undefined).length;
  const statementCount = traffic.exchanges.filter(
    ({ protocol, role }) => protocol !== 'http' && protocol !== 'unknown' && role === 'command',
  ).length;
  const counts = `${formatCount(requestCount, 'request')} and ${formatCount(statementCount, 'statement')}`;
  return `${checks.length === 0 ? 'Nothing was checked' : 'No check failed'} in a run of ${counts}.`;
}
