import type { SweepAdvisor } from '../../cli/sweep/advisor.ts';
import { listBaselineRemarks } from '../plan/baseline.ts';
import { listSettingRemarks } from '../scenario/setting-remarks.ts';
import { adviseOnFaults } from '../services/report/baseline.ts';
import { listGaps, recommendFaults, recommendRounds } from '../services/report/gaps.ts';
import { adviseOnSweptFinding } from './finding-advice.ts';

export const SWEEP_ADVISOR: SweepAdvisor = {
  listRemarks: (scenario) => [
    ...listBaselineRemarks(scenario),
    ...(scenario.recoveryTicks === undefined ? listSettingRemarks(scenario) : scenario.remarks),
  ],
  advise: (file, scenario, failed, tested) => [
    ...(failed
      ? adviseOnFaults(scenario, failed, tested)
      : [
          ...adviseOnSweptFinding(file, scenario),
          ...recommendFaults(scenario),
          ...listGaps(scenario, tested),
        ]),
    ...recommendRounds(scenario),
  ],
};
