import { joinWithOr } from '../../base/lib/words.ts';
import { findAtomicWorkload } from '../../sim/workloads/workload-plan.ts';
import { type CheckerName, PROTOCOL_CHECKERS, RECOVERY_CHECKERS } from '../expectation.ts';
import { SERVICE_KINDS } from '../faults/swarm-kinds.ts';
import type { Path } from '../fields/positions.ts';
import type { ReportError } from '../fields/with-check.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import { hasFinalReads } from './check-final-reads.ts';
import { findRefusal, NO_BYTE_LIMIT } from './fault-refusals.ts';

const NO_PROGRAM_PROBLEM = 'Maelstrom requests need a program that replies to them';
const NO_PROGRAM_REMEDY = 'protocol: { command, speaks: maelstrom } in the same file';

/**
 * Checks that a scenario file's fields fit the software that its hosts run: the built-in store, a custom
 * protocol, a Maelstrom program or services. Store-only fields would otherwise be silently ignored.
 * @param reportError takes the field's path, the problem, and what is allowed instead
 */
export function checkProtocol(file: ScenarioFile, reportError: ReportError): void {
  const { protocol, system, onError, faults, maelstrom } = file;
  if (system === undefined && !file.fieldsInFile.includes('title'))
    reportError(['title'], 'title is missing', 'a text of 1 to 200 characters');
  if (system !== undefined && file.network.bandwidth?.bytesPerTick !== undefined)
    reportError(['network', 'bandwidth', 'bytesPerTick'], NO_BYTE_LIMIT.problem, NO_BYTE_LIMIT.allowed);
  for (const field of ['addresses', 'reads', 'batches', 'stalls'] as const)
    if (system === undefined && file.network[field] !== undefined)
      reportError(['network', field], `${field} applies only to services`, 'a scenario with services');
  for (const { checker } of file.expect)
    if (system === undefined && (checker === 'no-hang' || checker === 'exercised'))
      reportError(['expect', checker], `${checker} applies only to services`, 'a scenario with services');
  for (const kind of system === undefined ? (file.swarm?.faults ?? []) : [])
    if (SERVICE_KINDS.includes(kind))
      reportError(
        ['swarm', 'faults'],
        `${kind} applies only to services`,
        'other kinds, or a scenario with services',
      );
  if (file.checkState && (file.profile !== 'classic' || file.swarm !== undefined))
    reportError(
      ['checkState'],
      'checkState knows only the rules of the classic testcases',
      'a scenario with profile: classic, and without swarm',
    );
  if (maelstrom !== undefined && !isMaelstromProgram(protocol))
    reportError(['maelstrom'], NO_PROGRAM_PROBLEM, NO_PROGRAM_REMEDY);
  for (const [index, entry] of faults.entries()) {
    const { entryKind } = entry;
    const path = ['faults', index, entryKind];
    if (entryKind === 'call' && !isMaelstromProgram(protocol))
      reportError(path, NO_PROGRAM_PROBLEM, NO_PROGRAM_REMEDY);
    const refusal = findRefusal(file, entry);
    if (refusal !== undefined) reportError(path, refusal.problem, refusal.allowed);
  }
  if (protocol !== undefined || system !== undefined) rejectStoreFields(file, reportError);
  else if (onError !== undefined)
    reportError(['onError'], 'onError needs protocol or services', 'onError together with one of them');
}

function isMaelstromProgram(protocol: ScenarioFile['protocol']) {
  return typeof protocol === 'object';
}

/** Reports the fields and checkers that apply only to the built-in store, in a file that runs something else. */
function rejectStoreFields(file: ScenarioFile, reportError: ReportError): void {
  const { protocol, expect, fieldsInFile, cluster, workload } = file;
  const software = isMaelstromProgram(protocol) ? protocol.command : (protocol ?? file.system?.name);
  const reject = (
    path: Path,
    allowed = `fields that apply to any protocol, or a scenario without ${software}`,
  ) =>
    reportError(
      path,
      `${path.at(-1)} applies only to the built-in store, but the hosts run ${software}`,
      allowed,
    );
  if (fieldsInFile.includes('settings')) reject(['settings']);
  if (file.checkState) reject(['checkState']);
  for (const field of ['replicas', 'tokens', 'consistency'] as const)
    if (cluster[field] !== undefined) reject(['cluster', field]);
  for (const field of ['lists', 'watch', 'overtaken'] as const)
    if (workload?.[field] !== undefined && !(field === 'watch' && file.system)) reject(['workload', field]);
  const atomic = findAtomicWorkload(workload?.kind);
  if (workload && atomic && file.system === undefined)
    reject(['workload', 'kind'], 'a workload without transactions and locks');
  // For Maelstrom programs, `availability` is the share of their calls that succeed.
  const applicableCheckers: readonly CheckerName[] = [
    ...PROTOCOL_CHECKERS,
    ...(isMaelstromProgram(protocol) ? ['availability' as const] : []),
    ...(file.system !== undefined || hasFinalReads(file) ? RECOVERY_CHECKERS : []),
    ...(file.system && workload?.watch ? ['watches' as const] : []),
    ...(atomic ? [atomic.checker] : []),
  ];
  for (const { checker } of expect)
    if (!applicableCheckers.includes(checker)) reject(['expect', checker], joinWithOr(applicableCheckers));
}
