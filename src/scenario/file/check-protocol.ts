import { either } from '../../lib/words.ts';
import type { CheckerName } from '../expectation.ts';
import { PROTOCOL_CHECKERS } from '../expectation.ts';
import { SERVICES } from '../services.ts';
import type { ScenarioFile } from './scenario-fields.ts';
import type { ReportMistake } from './with-check.ts';

/** Faults that change the ring of the store, or refer to it. */
const RING_FAULTS = ['leave', 'dismiss', 'change', 'primary'];

const NO_PROGRAM = 'Maelstrom requests without a program that replies to them';
const EXPECTED_PROGRAM = 'protocol: { command, speaks: maelstrom } beside it';

/**
 * Refuses fields that only apply to the store if hosts run a custom protocol, since they would have no effect.
 */
export function checkProtocol(file: ScenarioFile, reportMistake: ReportMistake): void {
  const { protocol, services, onError, expect, faults, fieldsInFile, cluster, workload, maelstrom } = file;
  if (services !== undefined) checkServices(file, reportMistake);
  checkSignals(file, reportMistake);
  if (typeof protocol !== 'object') {
    if (maelstrom !== undefined) reportMistake(['maelstrom'], NO_PROGRAM, EXPECTED_PROGRAM);
    faults.forEach(({ what }, index) => {
      if (what === 'call') reportMistake(['faults', index, 'call'], NO_PROGRAM, EXPECTED_PROGRAM);
    });
  }
  if (protocol === undefined && services === undefined) {
    if (onError !== undefined)
      reportMistake(['onError'], 'onError without protocol or services', 'onError together with one of them');
    return;
  }
  const name = typeof protocol === 'object' ? protocol.command : (protocol ?? SERVICES);
  const expected = `fields that apply to any protocol, or a scenario without ${name}`;
  if (fieldsInFile.includes('settings'))
    reportMistake(['settings'], `settings of the store, but the hosts run ${name}`, expected);
  for (const part of ['replicas', 'tokens', 'consistency'] as const)
    if (cluster[part] !== undefined)
      reportMistake(['cluster', part], `${part} of the store, but the hosts run ${name}`, expected);
  for (const part of ['lists', 'watch'] as const)
    if (workload?.[part] !== undefined)
      reportMistake(['workload', part], `${part} is only for the store, but the hosts run ${name}`, expected);
  const applicableCheckers: readonly CheckerName[] =
    typeof protocol === 'object' ? [...PROTOCOL_CHECKERS, 'availability'] : PROTOCOL_CHECKERS;
  for (const { checker } of expect)
    if (!applicableCheckers.includes(checker))
      reportMistake(
        ['expect', checker],
        `${checker} judges only the store, but the hosts run ${name}`,
        either(applicableCheckers),
      );
  faults.forEach(({ what }, index) => {
    if (RING_FAULTS.includes(what))
      reportMistake(
        ['faults', index, what],
        `${what} is only for the ring of the store, but the hosts run ${name}`,
        expected,
      );
  });
}

/** Only programs of Node have simulated signals. */
function checkSignals({ services, faults }: ScenarioFile, reportMistake: ReportMistake): void {
  faults.forEach(({ what }, index) => {
    if (what === 'signal' && services === undefined)
      reportMistake(['faults', index, what], 'a signal without services', 'crash or restart');
  });
}

/** Each service has its own number of hosts. */
function checkServices({ protocol, fieldsInFile }: ScenarioFile, reportMistake: ReportMistake): void {
  if (protocol !== undefined) reportMistake(['protocol'], 'a protocol beside services', 'one of the two');
  if (fieldsInFile.includes('cluster'))
    reportMistake(
      ['cluster'],
      'a cluster beside services',
      'hosts of each service, such as shop: { file: shop.js, hosts: 2 }',
    );
}
