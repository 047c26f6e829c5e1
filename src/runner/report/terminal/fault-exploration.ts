import { formatCount } from '../../../base/lib/words.ts';
import { describeAimedFault } from '../../../sim/scenario/faults/aimed/describe.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { nameServiceHosts } from '../../../sim/scenario/services.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { Coverage, ExploreFinding, FaultExploration } from '../../explore/explore-faults.ts';
import type { Trial } from '../../explore/trial.ts';
import type { Paint } from './paint.ts';

const MAX_PLACES = 10;

/** Says what each fault of a trial does. */
export function describeTrial({ faults }: Trial, { hosts }: Scenario): readonly string[] {
  const names = nameServiceHosts(hosts);
  return faults.map((fault) => {
    const text = describeAimedFault(fault, fault.aim, (host) => names[host - 1] ?? '');
    return fault.aim.nth === 1 ? text : `${text} (match ${fault.aim.nth})`;
  });
}

export function formatExploreFinding(
  { text, trial }: ExploreFinding,
  scenario: Scenario,
  paint: Paint,
): readonly string[] {
  const faults = describeTrial(trial, scenario).map(
    (fault, index) => `${index === 0 ? 'when' : 'and'} ${fault}`,
  );
  const seed = trial.seed === scenario.seed ? [] : [`with seed ${trial.seed}`];
  const causes = faults.length === 0 ? ['without any aimed fault', ...seed] : [...faults, ...seed];
  return [
    `  ${paint.bad('FAILS')}  ${sanitize(text)}`,
    ...causes.map((cause) => `         ${sanitize(cause)}`),
  ];
}

/** Says what an exploration has covered, and its verdict. */
export function formatFaultExploration(exploration: FaultExploration, paint: Paint): readonly string[] {
  const { verdict, points, singleFaults, secondFaults, randomRuns, runs, doubts, untriedTimeouts } =
    exploration;
  const findings = exploration.findings.filter(({ isAccepted }) => !isAccepted);
  if (verdict === 'failed' && points.planned === 0)
    return [`  ${paint.bad('the scenario fails as it is')}, so no fault was tried`];
  const share = ({ done, planned }: Coverage): string => `${done} of ${planned}`;
  const failures = findings.length === 0 ? 'no failure' : formatCount(findings.length, 'distinct failure');
  const paints = { passed: paint.good, failed: paint.bad, undecided: paint.strong };
  const timeouts = untriedTimeouts.map((ms) => `${ms} ms`).join(', ');
  return [
    `  ${paints[verdict](`${share(points)} points, ${failures}`)}`,
    paint.faint(
      `  ${formatCount(runs, 'run')}: ${share(singleFaults)} with one fault, ${share(secondFaults)} with a second, ${randomRuns} random`,
    ),
    ...(verdict === 'passed' && secondFaults.done < secondFaults.planned
      ? ['  the budget ended before all second faults were tried; raise --time or --runs for the rest']
      : []),
    ...(exploration.healedPoints === 0
      ? []
      : [`  no fault was tried at ${formatCount(exploration.healedPoints, 'more point')}, after heal`]),
    ...(exploration.unreadFaults === 0
      ? []
      : [
          paint.faint(
            `  ${exploration.unreadFaults} of the single faults did not happen, since nobody read their message`,
          ),
        ]),
    ...findings.map(({ runCount, places }, index) => {
      const where = places.size > 1 ? `, at ${[...places].slice(0, MAX_PLACES).join(', ')}` : '';
      return paint.faint(`  failure ${index + 1}: ${formatCount(runCount, 'run')}${sanitize(where)}`);
    }),
    ...exploration.findings.flatMap(({ isAccepted, text }) =>
      isAccepted ? [`  accepted: ${sanitize(text)}`] : [],
    ),
    ...(timeouts === ''
      ? []
      : [
          paint.faint(
            `  no fault outlasts the timers of ${timeouts}; a later end or heal makes room for one`,
          ),
        ]),
    ...doubts.map((doubt) => `  undecided: ${sanitize(doubt)}`),
  ];
}
