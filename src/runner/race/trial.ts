/** Makes one trial: plays the schedules of a strategy, judges each, and confirms and diagnoses what fails. */
import { matchData } from '../../check/races/compare.ts';
import { type Cause, diagnose } from '../../check/races/diagnose.ts';
import { getToleranceMs, judge, listEffects, type Violation } from '../../check/races/judge.ts';
import {
  type ControlKind,
  extendNoise,
  listMasked,
  mergeNoise,
  type Noise,
} from '../../check/races/noise.ts';
import type { DataRules } from '../../check/races/normalize.ts';
import { type Observation, reportsError } from '../../check/races/observation.ts';
import type { RaceCast, RaceSchedule } from '../../sim/scenario/race-schedule.ts';
import { describeFinding } from './describe.ts';
import type { RecordedFinding, TrialRecord } from './finding.ts';
import { measureSchedule } from './measure.ts';
import type { Player } from './play/player.ts';
import { getStrategy } from './strategies/all-strategies.ts';
import type { Conclusion, Outcome, Strategy, TrialContext } from './strategies/strategy.ts';

/** What the profiles of all requests have shown. */
export interface Knowledge extends Omit<DataRules, 'isGiven'> {
  readonly readTables: readonly string[];
  /** Of the operations, by position in the flow. */
  readonly names: readonly string[];
}

export interface TrialResult extends Conclusion {
  readonly findings: readonly RecordedFinding[];
  readonly scheduleCount: number;
  /** The places at which it has found more noise. */
  readonly masked: readonly string[];
  /** The tables that a refused request has shown to be logs. */
  readonly logs: readonly string[];
}

export class Trial {
  readonly #player: Player;
  readonly #knowledge: Knowledge;
  readonly #cast: RaceCast;
  readonly #strategy: Strategy;
  readonly #context: TrialContext;
  readonly #logs = new Set<string>();
  readonly #findings: RecordedFinding[] = [];
  /** What a trial learns stays in it, so that no result depends on the worker that gets it. */
  #rules: DataRules;
  #scheduleCount = 0;

  constructor(player: Player, knowledge: Knowledge, cast: RaceCast) {
    const survey = player.survey(cast.from.copiedHost);
    const words = new Set(player.readStart(cast).words);
    this.#player = player;
    this.#knowledge = knowledge;
    this.#cast = cast;
    this.#strategy = getStrategy(cast.strategy);
    this.#rules = { ...knowledge, isGiven: (text) => words.has(text) };
    this.#context = {
      survey,
      observe: (schedule) => player.play(schedule),
      isSameData: (a, b) =>
        matchData(listEffects(b), [listEffects(a)], this.#rules, getToleranceMs(a, b)) === 'equal',
    };
  }

  search(): TrialResult {
    const schedules = this.#strategy.search(this.#cast, this.#context);
    let next = schedules.next();
    while (!next.done) next = schedules.next(this.#test(next.value));
    return this.#conclude(next.value);
  }

  /** Plays the schedule of a finding. */
  repeat(schedule: RaceSchedule): TrialResult {
    this.#scheduleCount += 1;
    this.#report(schedule);
    return this.#conclude({ isTried: true });
  }

  #conclude(conclusion: Conclusion): TrialResult {
    const { noise } = this.#rules;
    const masked = noise === this.#knowledge.noise ? [] : listMasked(noise);
    return {
      ...conclusion,
      findings: this.#findings,
      scheduleCount: this.#scheduleCount,
      masked,
      logs: [...this.#logs],
    };
  }

  #test(schedule: RaceSchedule): Outcome {
    this.#scheduleCount += 1;
    const run = this.#player.play(schedule);
    const violations = this.#judgeWithControls(schedule, run);
    if (violations.length === 0) return { run, violations };
    for (const name of violations.flatMap(({ logs = [] }) => logs)) this.#logs.add(name);
    const finding = this.#describe(schedule, { run, violations });
    if (finding.isMild) this.#findings.push(finding);
    if (finding.isMild || this.#hasFailed(finding)) return { run, violations };
    const measured = finding.differences.map(({ label }) => label);
    return { run, violations: this.#report(this.#strategy.confirm(schedule, run), measured) };
  }

  #hasFailed({ key }: RecordedFinding): boolean {
    return this.#findings.some((finding) => !finding.isMild && finding.key === key);
  }

  /** @param measured the differences that controls of a shorter run have not explained */
  #report(schedule: RaceSchedule, measured?: readonly string[]): readonly Violation[] {
    const { observation: run, record } = this.#player.record(schedule);
    const violations = this.#judgeWithControls(schedule, run, measured);
    if (violations.length > 0) this.#findings.push(this.#describe(schedule, { run, violations }, record));
    return violations;
  }

  /** The profiles know the noise of each request alone. If that leaves a doubt, these very runs get controls. */
  #judgeWithControls(
    schedule: RaceSchedule,
    run: Observation,
    measured?: readonly string[],
  ): readonly Violation[] {
    const serial = this.#strategy
      .expect(schedule, this.#context)
      .references.flatMap((one) => (one.omits ? [] : [one.schedule]));
    const measure = (schedules: readonly RaceSchedule[], kind: ControlKind): Noise =>
      mergeNoise(
        schedules.flatMap((one) => measureSchedule(this.#player, one, kind, this.#rules.isGiven) ?? []),
      );
    const controls: readonly ((noise: Noise) => Noise)[] = [
      (noise) => mergeNoise([noise, measure(serial, 'all')]),
      (noise) => extendNoise(noise, measure([schedule], 'all')),
      (noise) => mergeNoise([noise, measure(serial.slice(0, 1), 'clock')]),
    ];
    let violations = this.#judge(schedule, run);
    for (const control of controls) {
      if (!this.#mayBeNoise(schedule, { run, violations }, measured)) break;
      this.#rules = { ...this.#rules, noise: control(this.#rules.noise) };
      violations = this.#judge(schedule, run);
    }
    return violations;
  }

  #mayBeNoise(schedule: RaceSchedule, outcome: Outcome, measured: readonly string[] | undefined): boolean {
    const [worst] = outcome.violations;
    if (worst?.kind === 'refusal') return worst.isSilent;
    if (
      worst?.kind === 'foreign-data' ||
      worst?.kind === 'double-success' ||
      worst?.kind === 'stale-response'
    )
      return measured === undefined;
    if (worst?.kind !== 'data' || worst.isMild) return false;
    const finding = this.#describe(schedule, outcome);
    return !this.#hasFailed(finding) && !finding.differences.some(({ label }) => measured?.includes(label));
  }

  #judge(schedule: RaceSchedule, run: Observation): readonly Violation[] {
    const { references, ...limits } = this.#strategy.expect(schedule, this.#context);
    return judge(run, {
      ...limits,
      rules: this.#rules,
      readTables: this.#knowledge.readTables,
      references: references.map((reference) => ({
        order: reference.schedule.steps.flatMap((step) => ('start' in step ? [step.start] : [])),
        omits: reference.omits ?? [],
        observe: () => this.#player.play(reference.schedule),
      })),
    });
  }

  #describe(schedule: RaceSchedule, { run, violations }: Outcome, record?: TrialRecord): RecordedFinding {
    const { label, references } = this.#strategy.expect(schedule, this.#context);
    const right = references
      .filter(
        ({ omits = [] }) =>
          run.killed !== undefined || omits.every((actor) => reportsError(run.responses[actor])),
      )
      .map((reference) => ({ label: reference.label, run: this.#player.play(reference.schedule) }));
    const shown = right.flatMap((one) => (one.label === undefined ? [] : [{ ...one, label: one.label }]));
    const cause: Cause = diagnose({
      run,
      violations,
      shown: shown.map((one) => one.run),
      right: right.map((one) => one.run),
      rules: this.#rules,
      isConcurrent: this.#strategy.kind === 'race',
      heldAt: schedule.steps.findLast((step) => 'hold' in step)?.statement,
      harmlessCount: schedule.harmless ?? 0,
    });
    const requests = schedule.actors.flatMap(({ request }) => {
      const surveyed = this.#context.survey.requests[request];
      return surveyed === undefined
        ? []
        : [{ ...surveyed, name: this.#knowledge.names[request] ?? surveyed.route }];
    });
    return describeFinding({
      strategy: this.#strategy,
      schedule,
      requests,
      outcomes: [{ label, run }, ...shown],
      violations,
      cause,
      record,
    });
  }
}
