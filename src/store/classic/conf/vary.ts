import type { Ratio } from '../../../base/lib/ratio.ts';
import { doQuorumsOverlap } from '../../../base/model/quorums.ts';
import type { CheckerName } from '../../../scenario/expectation.ts';
import type { Scenario, SettingsOverrides } from '../../../scenario/scenario.ts';
import type { LatencyShape } from '../../../sim/acts/latency-shape.ts';
import { hasCapacity } from '../../node/cache/cache-settings.ts';
import { resolveSettings } from '../../node/profiles.ts';
import { buildClassic } from './build.ts';
import { buildLossy } from './lossy.ts';
import type { ClassicTestcase } from './testcase.ts';

/** What the command line changes in a classic testcase. */
export interface ClassicChanges {
  readonly loss?: Ratio | undefined;
  readonly latency?: LatencyShape | undefined;
  readonly nodeCount?: number | undefined;
  readonly settings?: SettingsOverrides;
}

const POINTS_REMARK = "the points assume the course's settings, so a correct node may lose some with others";

/** Builds a classic testcase with these changes. Stated settings override those that follow from its size and loss. */
export function buildVaried(file: ClassicTestcase, changes: ClassicChanges, seed: number): Scenario {
  const { loss, latency, nodeCount = file.nodeCount, settings = {} } = changes;
  const testcase = { ...file, nodeCount, detector: settings.detector };
  const plain = loss === undefined ? buildClassic(testcase, seed) : buildLossy(testcase, loss, seed);
  if (Object.keys(settings).length === 0 && latency === undefined) return plain;
  const scenario = {
    ...plain,
    ...(latency && { network: { latency } }),
    settings: { ...plain.settings, ...settings },
    statedSettings: Object.keys(settings),
  };
  const resolved = resolveSettings(scenario);
  const promisesReads = doQuorumsOverlap(resolved) && !hasCapacity(resolved);
  // These demand what other settings may not promise. The check of the state knows when a copy may be missing.
  const unpromised: readonly CheckerName[] = promisesReads
    ? ['exact-replicas']
    : ['exact-replicas', 'quorum-reads'];
  return {
    ...scenario,
    expectations: plain.expectations.filter(({ checker }) => !unpromised.includes(checker)),
    remarks: [...plain.remarks, ...(plain.grading ? [POINTS_REMARK] : [])],
  };
}
