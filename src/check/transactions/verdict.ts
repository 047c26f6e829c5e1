import { findMax } from '../collections.ts';
import type { ModelVerdict } from '../models/object-model.ts';
import { createBrokenVerdict } from '../models/verdicts.ts';
import { holds } from '../verdict.ts';
import type { Anomaly } from './anomaly.ts';
import { type IsolationLevel, isWeaker, levelBelow } from './isolation.ts';

const STRONGEST_LEVEL: IsolationLevel = 'strict-serializable';

/**
 * Turns a history's anomalies into a verdict. The history passes if the `promised` isolation level allows all
 * of them. Where it differs from the promised level, the verdict also names the strongest level that the
 * history satisfies.
 */
export function createIsolationVerdict(
  anomalies: readonly Anomaly[],
  promised: IsolationLevel = STRONGEST_LEVEL,
): ModelVerdict {
  // The worst anomaly is the one that the weakest level already forbids.
  const worst = findMax(anomalies, (a, b) => (isWeaker(a.forbiddenBy, b.forbiddenBy) ? 1 : 0));
  const satisfiedLevel = worst === undefined ? STRONGEST_LEVEL : levelBelow(worst.forbiddenBy);
  const levelText =
    satisfiedLevel === undefined
      ? 'no isolation level held'
      : `strongest isolation level that held: ${satisfiedLevel}`;
  if (worst === undefined) return promised === STRONGEST_LEVEL ? holds : { kind: 'holds', note: levelText };
  const anomalyText = `${worst.name}: ${worst.why}`;
  if (isWeaker(promised, worst.forbiddenBy))
    return { kind: 'holds', note: `${levelText}; the next level forbids ${anomalyText}` };
  return createBrokenVerdict(worst.name, `${anomalyText}; ${levelText}`, worst.operations, worst.cycle);
}
