/** Implements `simulate({ faults: 'explore' })`. */

import type { TestParts } from '../../api/test-parts.ts';
import { toAimFields } from '../../scenario/faults/compound/aimed.ts';
import { renameHosts } from '../../scenario/format/rename-hosts.ts';
import { nameServiceHosts } from '../../scenario/processes.ts';
import { exploreFaults } from '../explore/search/explore-faults.ts';
import { createSurvey, summarize, type Trial, toOptional, withTrial } from '../explore/search/trial.ts';

/** No clock limits the search, so that a test does the same on every machine. */
const MAX_RUNS = 5000;

/** @throws Error if the search could not try all single faults */
export const exploreTest: TestParts['explore'] = async (build, { seed, patience }, runAndCheck) => {
  const runTrial = async (planned: Trial) => {
    const trial = toOptional(planned);
    const scenario = withTrial(build(trial.seed), trial);
    const names = nameServiceHosts(scenario.hosts);
    const entries = JSON.stringify(trial.faults.map((fault) => renameHosts(toAimFields(fault), names)));
    const reproduce = `the options seeds: [${trial.seed}, ${trial.seed}], expect: { 'no-hang': 'holds' }, faults: ${entries}`;
    const survey = createSurvey();
    const { events } = await runAndCheck(scenario, reproduce, { survey });
    // The caller keeps track of goals, those of the test included.
    return { ...summarize(scenario, trial, survey, events, []), unreached: [] };
  };
  const isOutOfBudget = (runCount: number): boolean => runCount >= MAX_RUNS;
  const { doubts } = await exploreFaults({ seed, runners: [runTrial], isOutOfBudget, patience });
  if (doubts.length > 0) throw new Error(`the exploration is undecided: ${doubts.join('; ')}`);
};
