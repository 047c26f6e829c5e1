import { joinWithOr } from '../../../base/lib/words.ts';
import { type CheckerName, PROTOCOL_CHECKERS } from '../expectation.ts';
import { SERVICES_PLACEHOLDER } from '../services.ts';
import { isAtomicKind } from '../workload.ts';
import type { Path } from './positions.ts';
import type { ScenarioFile } from './scenario-fields.ts';
import type { ReportError } from './with-check.ts';

/** Entries of `faults` that only make sense for the built-in store's ring. */
const RING_FAULTS = ['leave', 'dismiss', 'change'];

const NO_PROGRAM_PROBLEM = 'Maelstrom requests need a program that replies to them';
const NO_PROGRAM_REMEDY = 'protocol: { command, speaks: maelstrom } in the same file';

/**
 * Checks that a scenario file's fields fit the software that its hosts run: the built-in store, a custom
 * protocol, a Maelstrom program or services. Store-only fields would otherwise be silently ignored.
 * @param reportError takes the field's path, the problem, and what is allowed instead
 */
export function checkProtocol(file: ScenarioFile, reportError: ReportError): void {
  const { protocol, services, onError, faults, maelstrom } = file;
  if (services !== undefined) checkServices(file, reportError);
  if (maelstrom !== undefined && !isMaelstromProgram(protocol))
    reportError(['maelstrom'], NO_PROGRAM_PROBLEM, NO_PROGRAM_REMEDY);
  for (const [index, { entryKind }] of faults.entries()) {
    const path = ['faults', index, entryKind];
    if (entryKind === 'call' && !isMaelstromProgram(protocol))
      reportError(path, NO_PROGRAM_PROBLEM, NO_PROGRAM_REMEDY);
    if (entryKind === 'signal' && services === undefined)
      reportError(path, 'only services can receive signals', 'crash or restart');
    if (entryKind === 'join' && services !== undefined)
      reportError(path, 'a service has no cluster to join', 'a service of its own with start: TICK');
  }
  if (protocol !== undefined || services !== undefined) rejectStoreFields(file, reportError);
  else if (onError !== undefined)
    reportError(['onError'], 'onError needs protocol or services', 'onError together with one of them');
}

function isMaelstromProgram(protocol: ScenarioFile['protocol']) {
  return typeof protocol === 'object';
}

/** Reports the fields, checkers and faults that apply only to the built-in store, in a file that runs something else. */
function rejectStoreFields(file: ScenarioFile, reportError: ReportError): void {
  const { protocol, expect, faults, fieldsInFile, cluster, workload } = file;
  const software = isMaelstromProgram(protocol) ? protocol.command : (protocol ?? SERVICES_PLACEHOLDER);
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
  for (const field of ['replicas', 'tokens', 'consistency'] as const)
    if (cluster[field] !== undefined) reject(['cluster', field]);
  for (const field of ['lists', 'watch'] as const)
    if (workload?.[field] !== undefined) reject(['workload', field]);
  if (isAtomicKind(workload?.kind)) reject(['workload', 'kind'], 'a workload without transactions and locks');
  // For Maelstrom programs, `availability` is the share of their calls that succeed.
  const applicableCheckers: readonly CheckerName[] = isMaelstromProgram(protocol)
    ? [...PROTOCOL_CHECKERS, 'availability']
    : PROTOCOL_CHECKERS;
  for (const { checker } of expect)
    if (!applicableCheckers.includes(checker)) reject(['expect', checker], joinWithOr(applicableCheckers));
  for (const [index, { entryKind }] of faults.entries())
    if (RING_FAULTS.includes(entryKind)) reject(['faults', index, entryKind]);
}

/** `services` replaces both `protocol` and `cluster`: each service declares its own program and hosts. */
function checkServices({ protocol, fieldsInFile }: ScenarioFile, reportError: ReportError): void {
  if (protocol !== undefined)
    reportError(['protocol'], 'protocol and services exclude each other', 'one of the two');
  if (fieldsInFile.includes('cluster'))
    reportError(
      ['cluster'],
      'cluster and services exclude each other',
      'hosts of each service, such as shop: { file: shop.js, hosts: 2 }',
    );
}
