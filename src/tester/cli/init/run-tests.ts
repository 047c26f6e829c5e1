/** Runs a project's own tests as the client of a draft, within a budget of real time. */

import { dropSnapshots } from '../../../runner/run/snapshots.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { prepareTestcase } from '../../load.ts';
import {
  type FlowRequest,
  recordFlow,
  requireFlowPassed,
  toPlainScenario,
  UntestableError,
} from '../../race/play/flow.ts';
import { Session } from '../../race/play/session.ts';

/** `race` runs its flow many times, so a slower suite would be of little use. */
export const TESTS_BUDGET_SECONDS = 60;
const PROGRESS_SECONDS = 10;

export interface Progress {
  /** Real time since the start. */
  getSeconds(): number;
  print(line: string): void;
}

/** @throws UntestableError if the tests fail, or exceed the budget */
export function listRequestsOfTests(file: string, text: string, progress: Progress): readonly FlowRequest[] {
  const { build, seed } = prepareTestcase({ file, text });
  const scenario = toPlainScenario(build(seed));
  try {
    requirePassInTime(scenario, progress);
    progress.print('  They pass. Running them again, to record their requests.');
    return recordFlow(scenario).requests;
  } finally {
    dropSnapshots(scenario);
  }
}

function requirePassInTime(scenario: Scenario, { getSeconds, print }: Progress): void {
  using session = new Session(scenario, 'brief');
  for (;;) {
    const next = Math.min(getSeconds() + PROGRESS_SECONDS, TESTS_BUDGET_SECONDS);
    session.playUntil(() => session.isOver || getSeconds() >= next);
    if (session.isOver) return requireFlowPassed(session);
    if (getSeconds() >= TESTS_BUDGET_SECONDS)
      throw new UntestableError(
        `they take more than ${TESTS_BUDGET_SECONDS} s; to use some of them, edit the client in the scenario's last comment`,
      );
    const requests = session.exchanges.filter(({ exchange }) => exchange.protocol === 'http');
    print(`  ${Math.round(getSeconds())} s, requests so far: ${requests.length}`);
  }
}
