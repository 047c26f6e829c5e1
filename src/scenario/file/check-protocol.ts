import { either } from '../../lib/words.ts';
import type { CheckerName } from '../expectation.ts';
import { PROTOCOL_CHECKERS } from '../expectation.ts';
import { SERVICES } from '../services.ts';
import type { ScenarioFile } from './scenario-fields.ts';
import type { ReportError } from './with-check.ts';

/** Entries of `faults` that only make sense for the built-in store's ring. */
const RING_FAULTS = ['leave', 'dismiss', 'change'];

const NO_PROGRAM_PROBLEM = 'Maelstrom requests without a program that replies to them';
const NO_PROGRAM_REMEDY = 'protocol: { command, speaks: maelstrom } in the same file';

/**
 * Checks that a scenario file's fields fit the software that its hosts run: the built-in store, a custom
 * protocol, a Maelstrom program or services. Store-only fields would otherwise be silently ignored.
 */
export function checkProtocol(file: ScenarioFile, reportError: ReportError): void {
  const { protocol, services, onError, faults, maelstrom } = file;
  if (services !== undefined) checkServices(file, reportError);
  checkSignals(file, reportError);
  // `protocol` is an object only for Maelstrom programs.
  if (typeof protocol !== 'object') {
    if (maelstrom !== undefined) reportError(['maelstrom'], NO_PROGRAM_PROBLEM, NO_PROGRAM_REMEDY);
    faults.forEach(({ entryKind }, index) => {
      if (entryKind === 'call') reportError(['faults', index, 'call'], NO_PROGRAM_PROBLEM, NO_PROGRAM_REMEDY);
    });
  }
  if (protocol !== undefined || services !== undefined) rejectStoreFields(file, reportError);
  else if (onError !== undefined)
    reportError(['onError'], 'onError without protocol or services', 'onError together with one of them');
}

/** Reports the fields, checkers and faults that apply only to the built-in store, in a file that runs something else. */
function rejectStoreFields(file: ScenarioFile, reportError: ReportError): void {
  const { protocol, expect, faults, fieldsInFile, cluster, workload } = file;
  const protocolName = typeof protocol === 'object' ? protocol.command : (protocol ?? SERVICES);
  const allowed = `fields that apply to any protocol, or a scenario without ${protocolName}`;
  if (fieldsInFile.includes('settings'))
    reportError(['settings'], `settings of the store, but the hosts run ${protocolName}`, allowed);
  for (const field of ['replicas', 'tokens', 'consistency'] as const)
    if (cluster[field] !== undefined)
      reportError(['cluster', field], `${field} of the store, but the hosts run ${protocolName}`, allowed);
  for (const field of ['lists', 'watch'] as const)
    if (workload?.[field] !== undefined)
      reportError(
        ['workload', field],
        `${field} is only for the store, but the hosts run ${protocolName}`,
        allowed,
      );
  const applicableCheckers: readonly CheckerName[] =
    typeof protocol === 'object' ? [...PROTOCOL_CHECKERS, 'availability'] : PROTOCOL_CHECKERS;
  for (const { checker } of expect)
    if (!applicableCheckers.includes(checker))
      reportError(
        ['expect', checker],
        `${checker} judges only the store, but the hosts run ${protocolName}`,
        either(applicableCheckers),
      );
  faults.forEach(({ entryKind }, index) => {
    if (RING_FAULTS.includes(entryKind))
      reportError(
        ['faults', index, entryKind],
        `${entryKind} is only for the ring of the store, but the hosts run ${protocolName}`,
        allowed,
      );
  });
}

/** Signals are only simulated for services (Node.js programs). */
function checkSignals({ services, faults }: ScenarioFile, reportError: ReportError): void {
  faults.forEach(({ entryKind }, index) => {
    if (entryKind === 'signal' && services === undefined)
      reportError(['faults', index, entryKind], 'a signal without services', 'crash or restart');
  });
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
