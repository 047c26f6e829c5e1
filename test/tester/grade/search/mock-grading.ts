/** Grades a store with results that the tests make up. */

import { CONSISTENCY_MODELS } from '../../../../src/base/model/guarantees.ts';
import { Budget } from '../../../../src/base/os/budget.ts';
import { AcceptedKeys } from '../../../../src/runner/search/accepted/accepted-keys.ts';
import { listOpenFindings, placeFindings } from '../../../../src/tester/grade/grade-findings.ts';
import { describeAdvice } from '../../../../src/tester/grade/report/advice.ts';
import { createGradeReport } from '../../../../src/tester/grade/report/report.ts';
import { StoreGrading } from '../../../../src/tester/grade/search/grade-store.ts';
import { readScenarioFile } from '../../../../src/tester/scenario/read.ts';

export const TESTED = {
  faults: { any: 1 },
  leaderChanges: null,
  restarts: 0,
  writesReadBack: 50,
  busy: { burstOperations: 9 },
};
export const PASSED = {
  passed: ['acknowledged-writes', 'convergence', 'recovery', 'register'],
  failed: [],
  idle: [],
  reasons: {},
  models: CONSISTENCY_MODELS,
  tested: TESTED,
  hitHosts: [1, 2, 3],
};
const passTrial = async () => ({ failures: [], features: [], doubts: [], unreached: [], tally: PASSED });
export const failure = (checker, breaksPromise = true) => ({
  checker,
  key: `${checker}: x`,
  releasedKeys: ['', ''],
  text: '<b>|',
  breaksPromise,
  steps: [],
});
export const LOST = { failures: [failure('acknowledged-writes')] };
export const STALE = { failures: [failure('register', false)], models: ['k-atomic'] };

export const parse = ({ swarm = '', rest = '', service = 'hosts: 3' }) =>
  readScenarioFile(
    `services: { db: { command: db, port: 80, ${service} } }\nworkload: {}\nswarm: { rounds: 6, ${swarm} }\n${rest}`,
    'a.yaml',
  );

/** @param results what differs from a pass, by the name of a row; or a function from the task to that */
export async function grade(
  results,
  {
    accepted = [],
    options = {},
    baseline = {},
    runTrial = passTrial,
    timers = { ticks: 600_000, points: [], hasEnded: false },
    earlier = [],
    readFinding,
    ...file
  } = {},
) {
  const scenario = parse(file).build(1, baseline);
  const runRow = async (task) => {
    const result = results[task.name];
    const { failures = [], ...rest } = (typeof result === 'function' ? result(task) : result) ?? {};
    const passed = PASSED.passed.filter((one) => !failures.some(({ checker }) => checker === one));
    return { failures, grade: { ...PASSED, passed, ...rest } };
  };
  const grading = new StoreGrading(scenario, {
    graders: [{ runRow, runTrial, findTimers: async () => timers }],
    firstSeed: 1,
    budget: new Budget(0),
    fillsTable: true,
    accepted: new AcceptedKeys(accepted),
    earlier,
    onRun: () => {},
    ...options,
  });
  placeFindings(earlier, grading, (path) => readFinding(path, scenario));
  await grading.run();
  const store = {
    name: '=a',
    file: 'a.yaml',
    grading,
    swarm: { rounds: 6 },
    isFinished: !options.signal?.aborted,
    ...(earlier.length > 0 && { earlier }),
  };
  const { report } = createGradeReport([store], false);
  return {
    ...report.stores[0],
    report,
    grading,
    findings: listOpenFindings(store, report.stores[0]),
    notes: describeAdvice(grading).join(' '),
    row: Object.fromEntries(report.stores[0].rows.map((row) => [row.name, row])),
  };
}
