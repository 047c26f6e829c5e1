import type { ModelVerdict } from '../models/object-model.ts';
import { createBrokenVerdict } from '../models/verdicts.ts';
import type { Anomaly } from './anomaly.ts';
import type { IsolationLevel } from './isolation.ts';
import { ISOLATION_LEVELS, isWeaker, levelBelow } from './isolation.ts';

const STRONGEST: IsolationLevel = 'strict-serializable';

/**
 * Turns a history's anomalies into a verdict. The history passes if the `promised` isolation level allows all
 * of them. Where it differs from the promised level, the verdict also names the strongest level that the
 * history satisfies.
 */
export function createIsolationVerdict(
  anomalies: readonly Anomaly[],
  promised: IsolationLevel = STRONGEST,
): ModelVerdict {
  const weakestAnomaly = ISOLATION_LEVELS.flatMap((level) =>
    anomalies.filter(({ forbiddenBy }) => forbiddenBy === level),
  )[0];
  if (weakestAnomaly === undefined) return { kind: 'holds', ...describeStrongest(STRONGEST, promised) };
  const strongest = levelBelow(weakestAnomaly.forbiddenBy);
  if (isWeaker(promised, weakestAnomaly.forbiddenBy))
    return {
      kind: 'holds',
      note: `strongest isolation level that held: ${strongest}; then ${weakestAnomaly.name}: ${weakestAnomaly.why}`,
    };
  const levelText =
    strongest === undefined ? 'no isolation level held' : `strongest isolation level that held: ${strongest}`;
  return createBrokenVerdict(
    weakestAnomaly.name,
    `${weakestAnomaly.name}: ${weakestAnomaly.why}; ${levelText}`,
    weakestAnomaly.operations,
    weakestAnomaly.cycle,
  );
}

/** Names the level that the history satisfies, if it is stronger than the promised one. */
function describeStrongest(strongest: IsolationLevel, promised: IsolationLevel): { readonly note?: string } {
  return strongest === promised ? {} : { note: `strongest isolation level that held: ${strongest}` };
}
