import { findMax } from '../collections.ts';
import { ISOLATION_LEVELS, type IsolationLevel, isWeaker, levelBelow } from '../models/isolation.ts';
import type { ModelVerdict } from '../models/object-model.ts';
import { createBrokenVerdict } from '../models/verdicts.ts';
import { holds } from '../verdict.ts';
import type { Anomaly } from './anomaly.ts';

const STRONGEST_LEVEL: IsolationLevel = 'strict-serializable';

/** An anomaly is the more severe, the weaker the level that already forbids it. */
const getSeverity = ({ forbiddenBy }: Anomaly): number => -ISOLATION_LEVELS.indexOf(forbiddenBy);
/**
 * Turns a history's anomalies into a verdict. The history passes if the `promised` isolation level allows all
 * of them. Where it differs from the promised level, the verdict also names the strongest level that the
 * history satisfies.
 */
export function createIsolationVerdict(
  anomalies: readonly Anomaly[],
  promised: IsolationLevel = STRONGEST_LEVEL,
): ModelVerdict {
  const worst = findMax(anomalies, (a, b) => getSeverity(a) - getSeverity(b));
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
