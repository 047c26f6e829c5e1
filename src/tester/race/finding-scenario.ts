/** A finding as the scenario that searches for it, and as the run that pages show. */

import type { Recording } from '../../runner/explain/recording.ts';
import type { JudgedRow } from '../../runner/run/judge.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RaceFinding, TrialRecord } from './finding.ts';
import { tabulateOutcomes } from './outcome-table.ts';
import { toPlainScenario, withCopiedHost } from './play/flow.ts';

const MAX_NAME_LENGTH = 80;
/** That of the field `title`. */
const MAX_TITLE_LENGTH = 200;

export function toFileName({ key }: RaceFinding): string {
  return (key.toLowerCase().match(/[a-z0-9]+/g) ?? []).join('-').slice(0, MAX_NAME_LENGTH);
}

export function narrowScenario(scenario: Scenario, finding: RaceFinding): Scenario {
  const [route = '', beside] = finding.operations ?? finding.routes;
  const { schedule, declaredRoute } = finding;
  const accepted = scenario.race?.accepted ?? [];
  // The search plays no script of the rounds.
  const { roundLimits: _, ...planned } = scenario;
  return {
    ...planned,
    title: (beside === undefined
      ? `${route} happens wholly or not at all`
      : `${route} does not race with ${beside}`
    ).slice(0, MAX_TITLE_LENGTH),
    race: {
      route,
      ...(declaredRoute !== undefined && { declaredRoute }),
      ...(beside === undefined ? { crash: true } : { beside }),
      ...(accepted.length > 0 && { accepted }),
      ...(schedule && { schedule }),
    },
  };
}

/** Adds the outcomes and the advice, for the page. */
export function withConclusion(record: TrialRecord, finding: RaceFinding): TrialRecord {
  const conclusion = { outcomes: tabulateOutcomes(finding), advice: finding.advice };
  return { ...record, traffic: { ...record.traffic, conclusion } };
}

export function toRecording(
  searched: Scenario,
  finding: RaceFinding,
  { events, digest }: TrialRecord,
): Recording {
  const scenario = toPlainScenario(withCopiedHost(searched, finding.schedule?.from.copiedHost));
  const why = `${finding.title}: ${finding.effect}`;
  const witness = { kind: finding.key, why, events: [] };
  const row: JudgedRow = {
    checker: 'races',
    wanted: 'holds',
    verdict: 'broken',
    met: false,
    seen: why,
    witness,
  };
  return {
    scenario,
    events,
    judged: { rows: [row], met: 'no' },
    points: undefined,
    digest,
  };
}
