/** Refuses the faults and checkers of a scenario file that cannot act with its profile and settings. */

import { isRingAgreed } from '../../scenario/check/check.ts';
import { RING_FAULTS } from '../../scenario/check/fault-refusals.ts';
import { UNCHECKED } from '../../scenario/expectation.ts';
import type { Path } from '../../scenario/fields/positions.ts';
import type { ReportError } from '../../scenario/fields/with-check.ts';
import type { ScenarioFile } from '../../scenario/file/scenario-fields.ts';

export function checkDesign(file: ScenarioFile, reportError: ReportError): void {
  const { protocol, system, faults, swarm, expect } = file;
  if ((protocol ?? system) !== undefined) return;
  const checkers = expect.filter(({ wanted }) => wanted !== UNCHECKED).map(({ checker }) => checker);
  if (file.settings.maxMemoryBytes === undefined && checkers.includes('memory-limit'))
    reportError(
      ['expect', 'memory-limit'],
      'memory-limit has no limit to check',
      'memory-limit with a limit, such as settings: { maxMemoryBytes: 100000 }',
    );
  if (isRingAgreed(file)) return;
  const refuse = (path: Path, name: string): void =>
    reportError(
      path,
      `${name} cannot act on a ring that follows the members`,
      `${name} with settings: { agreedRing: on }`,
    );
  for (const [index, { entryKind }] of faults.entries())
    if (RING_FAULTS.includes(entryKind)) refuse(['faults', index, entryKind], entryKind);
  for (const [index, kind] of swarm?.faults.entries() ?? [])
    if (RING_FAULTS.includes(kind)) refuse(['swarm', 'faults', index], kind);
  if (checkers.includes('agreed-ring')) refuse(['expect', 'agreed-ring'], 'agreed-ring');
}
