/** Takes a trial one step further: plays its next schedule, judges it, and confirms and diagnoses it if it fails. */

import type { RaceCast, RaceSchedule } from '../plan/race-schedule.ts';
import { isSameData } from './check/compare.ts';
import { type Cause, diagnose } from './check/diagnose.ts';
import { judge, type RaceJudgement } from './check/judge.ts';
import { type ControlKind, extendNoise, listMasked, mergeNoise, type Noise } from './check/noise.ts';
import { type DataRules, ignoring } from './check/normalize.ts';
import { type Observation, reportsError } from './check/observation.ts';
import type { RaceCase } from './check/question.ts';
import { type Diagnosed, describeFinding } from './describe.ts';
import type { RecordedFinding, TrialRecord } from './finding.ts';
import { focusOnRequests } from './focus.ts';
import { identifyFinding } from './identify.ts';
import { measureSchedule } from './measure.ts';
import type { Player } from './play/player.ts';
import { getStrategy } from './strategies/all-strategies.ts';
import type { Conclusion, Outcome, RaceDepth, Strategy, TrialContext } from './strategies/strategy.ts';

/** What the profiles of all requests have shown. */
export interface Knowledge
  extends Omit<DataRules, 'isGiven'>,
    Pick<RaceCase, 'readTables' | 'queriedTables' | 'requestLogs'> {
  /** Of the operations, by position in the flow. */
  readonly names: readonly string[];
  readonly depth: RaceDepth;
  /** The causes that have been reported. A trial that shows one again need not confirm it. */
  readonly confirmedKeys: readonly string[];
}

/** All that a worker needs to go on with a trial. */
export interface TrialProgress {
  readonly outcomes: readonly Outcome[];
  readonly failedKeys: readonly string[];
  /** Set once the trial has found more than the profiles. */
  readonly noise: Noise | undefined;
  /** That of its next schedule, and about how many follow this. */
  readonly priority: number;
  readonly laterCount: number;
}

interface Judged extends RaceJudgement {
  readonly run: Observation;
}

export interface TrialResult extends Pick<Conclusion, 'followUps'> {
  readonly state: ({ readonly kind: 'open' } & TrialProgress) | ({ readonly kind: 'done' } & Conclusion);
  readonly findings: readonly RecordedFinding[];
  readonly scheduleCount: number;
  /** The places at which it has found more noise. */
  readonly masked: readonly string[];
  /** The tables that a refused request has shown to be logs. */
  readonly logs: readonly string[];
  readonly usedRules: readonly string[];
}

export class Trial {
  readonly #player: Player;
  readonly #knowledge: Knowledge;
  readonly #cast: RaceCast;
  readonly #strategy: Strategy;
  readonly #context: TrialContext;
  readonly #logs = new Set<string>();
  readonly #usedRules = new Set<string>();
  readonly #findings: RecordedFinding[] = [];
  #failedKeys: readonly string[] = [];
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
      depth: knowledge.depth,
      observe: (schedule) => player.play(schedule),
      isSameData: (a, b) => isSameData(a, b, ignoring(this.#rules, ...knowledge.requestLogs)),
    };
  }

  advance(progress?: TrialProgress): TrialResult {
    const { outcomes: earlier = [], failedKeys = [], noise = this.#rules.noise } = progress ?? {};
    this.#rules = { ...this.#rules, noise };
    this.#failedKeys = failedKeys;
    const attempts = this.#strategy.search(this.#cast, this.#context);
    const outcomes = [...earlier];
    let attempt = attempts.next();
    for (const outcome of earlier) attempt = attempts.next(outcome);
    if (!attempt.done) {
      const outcome = this.#test(attempt.value.schedule);
      outcomes.push(outcome);
      attempt = attempts.next(outcome);
    }
    const result = { ...this.#sumUp(noise), followUps: attempt.value.followUps };
    if (attempt.done) return { ...result, state: { kind: 'done', ...attempt.value } };
    const { priority = 0, laterCount = 0 } = attempt.value;
    const next = {
      outcomes,
      failedKeys: [
        ...new Set([...failedKeys, ...this.#findings.flatMap(({ key, isMild }) => (isMild ? [] : [key]))]),
      ],
      noise: this.#rules.noise === this.#knowledge.noise ? undefined : this.#rules.noise,
    };
    return { ...result, state: { kind: 'open', ...next, priority, laterCount } };
  }

  /** Plays the schedule of a finding. */
  repeat(schedule: RaceSchedule): TrialResult {
    this.#scheduleCount += 1;
    this.#report(schedule);
    return { ...this.#sumUp(this.#knowledge.noise), state: { kind: 'done', isTried: true } };
  }

  #sumUp(earlierNoise: Noise): Omit<TrialResult, 'state'> {
    const { noise } = this.#rules;
    const masked = noise === earlierNoise ? [] : listMasked(noise);
    return {
      findings: this.#findings,
      scheduleCount: this.#scheduleCount,
      masked,
      logs: [...this.#logs],
      usedRules: [...this.#usedRules],
    };
  }

  #test(planned: RaceSchedule): Outcome {
    this.#scheduleCount += 1;
    const run = this.#player.play(planned);
    const judged = this.#judgeWithControls(planned, run);
    const end = ({ verdict }: Judged): Outcome => ({ waits: run.waits, verdict });
    if (judged.verdict === 'right') return end(judged);
    const schedule = judged.verdict === 'wrong' ? this.#markHarmless(planned, judged) : planned;
    const finding = this.#describe(schedule, judged);
    if (!finding.isMild && this.#hasFailed(finding)) return end(judged);
    // A poller may yet put the data right.
    const isKnown = this.#knowledge.confirmedKeys.includes(finding.key) && !this.#context.survey.hasPollers;
    if (finding.isMild || isKnown) {
      this.#findings.push(finding);
      return end(judged);
    }
    const measured = finding.differences.map(({ label }) => label);
    const fails = (other: RaceSchedule): boolean =>
      this.#judge(other, this.#player.play(other)).verdict === 'wrong';
    return end(this.#report(this.#strategy.confirm(schedule, run, fails), measured));
  }

  #hasFailed({ key }: RecordedFinding): boolean {
    return this.#failedKeys.includes(key);
  }

  /** Several reads before a hold may be stale. One after which holding does no harm is not the cause. */
  #markHarmless(schedule: RaceSchedule, judged: Judged): RaceSchedule {
    const {
      cause: { staleRead, changedRead, hasOtherSuspects },
      outcomes,
    } = this.#diagnose(schedule, judged);
    if (!hasOtherSuspects || staleRead === undefined) return schedule;
    const { statements } = outcomes[0].run;
    // Clearing a read clears all before it, so a later one than this could change the key.
    const limit = statements.findIndex(({ shape }) => shape === staleRead.shape);
    const blamed = statements.slice(0, limit).indexOf(changedRead ?? staleRead);
    const cleared = [statements.indexOf(staleRead), blamed].find((one) => this.#isHarmless(schedule, one));
    return cleared === undefined
      ? schedule
      : this.#markHarmless({ ...schedule, harmless: cleared + 1 }, judged);
  }

  #isHarmless(schedule: RaceSchedule, statement: number): boolean {
    const hold = schedule.steps.findLast((step) => 'hold' in step);
    if (statement < (schedule.harmless ?? 0) || statement >= (hold?.statement ?? 0)) return false;
    const earlier = {
      ...schedule,
      steps: schedule.steps.map((step) => (step === hold ? { ...hold, statement } : step)),
    };
    const run = this.#player.play(earlier);
    return (
      run.waits[0] === 'none' &&
      this.#judge(earlier, run).violations.every(
        ({ kind, rule }) => rule === 'conflict' || kind === 'body' || kind === 'log-lines',
      )
    );
  }

  /** @param measured the differences that controls of a shorter run have not explained */
  #report(schedule: RaceSchedule, measured?: readonly string[]): Judged {
    const { observation: run, record } = this.#player.record(schedule);
    const judged = this.#judgeWithControls(schedule, run, measured);
    if (judged.verdict !== 'right') this.#findings.push(this.#describe(schedule, judged, record));
    return judged;
  }

  /** The profiles know the noise of each request alone. If that leaves a doubt, these very runs get controls. */
  #judgeWithControls(schedule: RaceSchedule, run: Observation, measured?: readonly string[]): Judged {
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
    let judged = this.#judge(schedule, run);
    for (const control of controls) {
      if (!this.#mayBeNoise(schedule, judged, measured)) break;
      this.#rules = { ...this.#rules, noise: control(this.#rules.noise) };
      judged = this.#judge(schedule, run);
      if (this.#hasWrongCount(schedule, judged)) break;
    }
    for (const name of judged.logs) this.#logs.add(name);
    for (const name of judged.usedRules) this.#usedRules.add(name);
    return judged;
  }

  /** No mask changes the number of rows in a table with a fixed name. */
  #hasWrongCount(schedule: RaceSchedule, judged: Judged): boolean {
    const differences =
      judged.violations.length > 0 ? this.#diagnose(schedule, judged).cause.differences : [];
    return differences.some(
      ({ table, column, found, right }) =>
        column === undefined && !right.includes(found) && this.#rules.noise.names.includes(table),
    );
  }

  #mayBeNoise(schedule: RaceSchedule, outcome: Judged, measured: readonly string[] | undefined): boolean {
    const [worst] = outcome.violations;
    if (worst?.kind === 'refusal') return worst.isSilent;
    if (
      worst?.kind === 'foreign-data' ||
      worst?.kind === 'double-success' ||
      worst?.kind === 'stale-response'
    )
      return measured === undefined;
    if ((worst?.kind !== 'data' && worst?.kind !== 'log-rows') || worst.rule) return false;
    const finding = this.#describe(schedule, outcome);
    return !this.#hasFailed(finding) && !finding.differences.some(({ label }) => measured?.includes(label));
  }

  #judge(schedule: RaceSchedule, run: Observation): Judged {
    const { references, ignored = [], question } = this.#strategy.expect(schedule, this.#context);
    const judgement = judge({
      run,
      question,
      rules: ignoring(this.#rules, ...ignored),
      readTables: this.#knowledge.readTables,
      queriedTables: this.#knowledge.queriedTables,
      requestLogs: this.#knowledge.requestLogs,
      references: references.map((reference) => ({
        order: reference.schedule.steps.flatMap((step) => ('start' in step ? [step.start] : [])),
        omits: reference.omits ?? [],
        observe: () => this.#player.play(reference.schedule),
      })),
    });
    return { ...judgement, run };
  }

  #diagnose(
    schedule: RaceSchedule,
    { run: whole, violations }: Judged,
  ): Pick<Diagnosed, 'cause' | 'outcomes' | 'job'> {
    const {
      label,
      references,
      subject,
      question,
      ignored = [],
      firstActor = 0,
    } = this.#strategy.expect(schedule, this.#context);
    const focus = (one: Observation): Observation => subject?.focus(one) ?? focusOnRequests(one, firstActor);
    const run = focus(whole);
    const right = references
      .filter(
        ({ omits = [] }) =>
          run.killed !== undefined || omits.every((actor) => reportsError(run.responses[actor])),
      )
      .map((reference) => ({
        label: reference.label,
        lastActor: reference.schedule.steps.findLast((step) => 'start' in step)?.start,
        run: focus(this.#player.play(reference.schedule)),
      }));
    const shown = right.flatMap((one) => (one.label === undefined ? [] : [{ ...one, label: one.label }]));
    const cause: Cause = diagnose({
      run,
      violations,
      shown: shown.map((one) => one.run),
      right: right.map((one) => one.run),
      rules: ignoring(this.#rules, ...ignored),
      question,
      heldAt: schedule.steps.findLast((step) => 'hold' in step)?.statement,
      readTables: this.#knowledge.readTables,
      harmlessCount: schedule.harmless ?? 0,
    });
    return {
      cause,
      outcomes: [{ label, run }, ...shown],
      job: subject && { name: subject.name, summary: subject.describe(run) },
    };
  }

  #describe(schedule: RaceSchedule, judged: Judged, record?: TrialRecord): RecordedFinding {
    const requests = schedule.actors.flatMap(({ request }) => {
      const surveyed = this.#context.survey.requests[request];
      return surveyed === undefined
        ? []
        : [{ ...surveyed, name: this.#knowledge.names[request] ?? surveyed.route }];
    });
    const diagnosed = {
      strategy: this.#strategy,
      schedule,
      requests,
      violations: judged.violations,
      ...this.#diagnose(schedule, judged),
      record,
    };
    return { ...identifyFinding(diagnosed), ...describeFinding(diagnosed) };
  }
}
