import test from 'ava';
import { exploreFaults } from '../../../../src/tester/explore/search/explore-faults.ts';
import {
  createSurvey,
  summarize,
  type Trial,
  type TrialResult,
} from '../../../../src/tester/explore/search/trial.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';

const target = (name: string) => ({
  likeness: name,
  aim: { kind: 'reply' as const, name, client: 2, server: 1, nth: 1 },
  tick: 5,
  isRoutine: false,
  isRepeat: false,
});

/** Explores a system with two points, whose runs never fail. */
function explore(findMiss: (name: string | undefined) => TrialResult['miss']) {
  const run = async ({ faults }: Trial): Promise<TrialResult> => ({
    failures: [],
    doubts: [],
    miss: faults.length === 0 ? undefined : findMiss(faults[0]?.aim.name),
    unreached: [],
    targets: [target('GET'), target('QUIT')],
    recovery: [],
    features: [],
    terrain: { timeouts: [], killable: [1], healTick: undefined, healedBy: undefined },
  });
  return exploreFaults({ seed: 1, runners: [run], isOutOfBudget: () => false, patience: 1 });
}

test('a reply that nobody reads is counted, and is no reason to doubt the rest', async (t) => {
  const { verdict, unreadFaults, singleFaults } = await explore((name) =>
    name === 'QUIT' ? 'unread' : undefined,
  );
  t.is(verdict, 'passed');
  t.is(unreadFaults, singleFaults.done / 2);
});

test('a search does not pass if some runs never come to the point of their fault', async (t) => {
  const { verdict, doubts } = await explore((name) => (name === 'QUIT' ? 'unreached' : undefined));
  t.is(verdict, 'undecided');
  t.regex(doubts.join(), /never came to its point/);
});

test('a search does not pass if no fault happened', async (t) => {
  t.is((await explore(() => 'unread')).verdict, 'undecided');
});

test('a fault is unreached until its point has come, and then unread until it has hit', (t) => {
  const scenario = loadTestcase(`${repositoryRoot}/testcases/read.conf`).build(1);
  const { aim, tick } = target('GET');
  const fault = { aim: { ...aim, nth: 2 }, effect: 'reset', position: 'instead' } as const;
  const survey = createSurvey();
  const getMiss = () => summarize(scenario, { seed: 1, faults: [fault] }, survey, [], []).miss;
  survey.points.push({ ...aim, tick }, { ...aim, name: 'SET', tick });
  t.is(getMiss(), 'unreached');
  survey.points.push({ ...aim, tick });
  t.is(getMiss(), 'unread');
  survey.hits.set(fault, 3);
  t.is(getMiss(), undefined);
});
