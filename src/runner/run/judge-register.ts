/** The `register` checker: tests the client history of each key against a consistency model. */

import { formatCount } from '../../base/lib/words.ts';
import { CONSISTENCY_MODELS, type ConsistencyModel } from '../../base/model/guarantees.ts';
import type { Key } from '../../base/model/ids.ts';
import type { Level, Operation } from '../../base/model/operation.ts';
import { checkModel, SINGLE_MODELS, type SingleModel } from '../../check/consistency/check-model.ts';
import { findConsistencyByKey } from '../../check/consistency/consistency-by-key.ts';
import { outcomeCode } from '../../check/history/history.ts';
import { isBlindWrite } from '../../check/history/verb.ts';
import type { Budget } from '../../check/linearizable/round-robin.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import type { HistoryWitness, Verdict } from '../../check/verdict.ts';
import { broken, mergeVerdicts, undecided, vacuous } from '../../check/verdict.ts';
import { isDefault } from '../../scenario/promises.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { FIRST_PROBE_ID } from '../../sim/workloads/workload-plan.ts';
import { allowExpiry, hasTtl, hasWrongClocks, isExpiry } from './allow-expiry.ts';
import type { CheckerInput } from './checker-input.ts';
import type { ClientHistory } from './client-history.ts';
import { adaptToModel, asWrittenOnce } from './model-history.ts';
import { selectRegisterHistory } from './recovery/ledger.ts';

/**
 * The models that each consistency level guarantees for a key, as long as membership is stable and a majority
 * of the key's replicas is up.
 *
 * `quorum` is not linearizable: if a coordinator retries a write with a higher version than a concurrent
 * write, reads can return x, then y, then x again.
 */
const GUARANTEES: Readonly<Record<Level, readonly SingleModel[]>> = {
  one: [],
  quorum: ['read your writes', 'monotonic reads'],
  linearizable: ['linearizable'],
  cas: ['linearizable'],
};

interface RegisterInput extends CheckerInput {
  /** Whether the scenario's faults or settings may void what the levels promise. */
  readonly isPromiseVoid: boolean;
}

const VOID_PROMISE = 'the faults or settings void what the levels promise';

/** The search budget for one model: about a second and 64 MiB. Small, as a sweep checks thousands of runs. */
const RUN_BUDGET: Budget = { steps: 20_000_000, words: 1 << 24 };
/** The budget for finding the strongest model that still holds after a failure. */
const STRONGEST_MODEL_BUDGET: Budget = { steps: 2_000_000, words: 1 << 22 };

/**
 * Checks the history of each key against the models that the expectation names. `holds` and `broken` refer to
 * linearizability, and `promised` to whatever the operations' consistency levels guarantee.
 * @param eventsWithPages for each key, its operations together with the pages of listings that count as its reads
 */
export function checkRegister(
  run: RegisterInput,
  eventsWithPages: Iterable<readonly RareEvent[]>,
): Judgement {
  if (isOfDefault(run) && run.wanted === 'promised' && run.isPromiseVoid)
    return { verdict: vacuous(VOID_PROMISE), seen: VOID_PROMISE };
  const judgement = checkHistory(run);
  // `convergent` judges only the final reads.
  if (judgement.verdict.kind === 'broken' || run.wanted === 'convergent') return judgement;
  let doubt: Judgement | undefined;
  for (const events of eventsWithPages) {
    const clients = run.clients.withOnly(events);
    // A listing does not store an expiry, so a node whose clock is behind may show the value again.
    if (hasWrongClocks(run.scenario) && clients.operations().some(hasTtl)) continue;
    const { verdict } = checkHistory({ ...run, clients });
    const withPages = { verdict, seen: 'with listed keys and values counted as reads' };
    if (verdict.kind === 'broken') return withPages;
    if (verdict.kind === 'undecided' && verdict.vacuous !== true) doubt ??= withPages;
  }
  return judgement.verdict.kind === 'undecided' ? judgement : (doubt ?? judgement);
}

function isOfDefault({ scenario, wanted }: CheckerInput): boolean {
  return isDefault(scenario, { checker: 'register', wanted });
}

function checkHistory(run: RegisterInput): Judgement {
  if (run.wanted === 'promised') return checkByLevels(run);
  const models = parseModels(run.wanted);
  if (models === undefined) return { verdict: undecided(`no model is called ${run.wanted}`), seen: '' };
  const clients = selectRegisterHistory(run);
  // `convergent` takes the last read of each client for final, but those of bursts and probes are never repeated.
  const history =
    run.wanted === 'convergent'
      ? clients.filter(({ kind }, request) => kind !== 'read' || request < FIRST_PROBE_ID)
      : clients;
  return checkModels(run, history, models);
}

/** Checks each key against the guarantee of the weakest consistency level that was used on it. */
function checkByLevels(run: RegisterInput): Judgement {
  const { clients, scenario } = run;
  const defaultLevel = scenario.settings.level ?? 'quorum';
  // Reads at level `one` guarantee nothing, and do not affect other operations.
  const relevantHistory = clients.filter(
    (operation) => operation.kind !== 'read' || getEffectiveLevel(operation, defaultLevel) !== 'one',
  );
  const levelByKey = findWeakestLevels(relevantHistory.operations(), defaultLevel);
  const judgements = LEVELS_WITH_GUARANTEE.flatMap((level) => {
    const historyOfLevel = relevantHistory.filter(({ key }) => levelByKey.get(key) === level);
    if (historyOfLevel.operations().length === 0) return [];
    const { verdict, seen } = checkModels(run, historyOfLevel, GUARANTEES[level]);
    // The models of `quorum` cannot judge every workload, which is no fault of a scenario that has not named them.
    const isExcused = isOfDefault(run) && level === 'quorum' && verdict.kind === 'undecided';
    return [{ verdict: isExcused ? vacuous(verdict.reason) : verdict, seen }];
  });
  const keys = new Set(clients.operations().map(({ key }) => key));
  const unguaranteedKeyCount = [...keys].filter((key) => (levelByKey.get(key) ?? 'one') === 'one').length;
  return mergeJudgements(judgements, unguaranteedKeyCount);
}

/** Combines the results for the consistency levels into one verdict and one summary. */
function mergeJudgements(judgements: readonly Judgement[], unguaranteedKeyCount: number): Judgement {
  if (judgements.length === 0) {
    const why = unguaranteedKeyCount === 0 ? 'no client sent a request' : 'level one guarantees nothing';
    return { verdict: vacuous(why), seen: '' };
  }
  const verdicts = judgements.map(({ verdict }) => verdict);
  // A level with nothing to check must not make the whole verdict undecided.
  const nonVacuousVerdicts = verdicts.filter(
    (verdict) => verdict.kind !== 'undecided' || verdict.vacuous !== true,
  );
  const summaries = judgements.map(({ verdict, seen }) =>
    verdict.kind === 'undecided' ? verdict.reason : seen,
  );
  if (unguaranteedKeyCount > 0)
    summaries.push(`${formatCount(unguaranteedKeyCount, 'key')} without a guarantee`);
  return {
    verdict: mergeVerdicts(nonVacuousVerdicts.length === 0 ? verdicts : nonVacuousVerdicts),
    seen: summaries.join('; '),
  };
}

/** Checks `clientHistory`, which is a part of the run's history, against each of the models. */
function checkModels(
  { wanted, trace, scenario, isPromiseVoid }: RegisterInput,
  clientHistory: ClientHistory,
  models: readonly SingleModel[],
): Judgement {
  const history = clientHistory.history();
  if (history.size === 0) return { verdict: vacuous('no client sent a request'), seen: '' };
  if (!history.outcome.includes(outcomeCode.ok))
    return { verdict: vacuous('no operation was answered with ok'), seen: '' };
  if (history.verb.every((code, id) => isBlindWrite(code) || history.outcome[id] !== outcomeCode.ok))
    return { verdict: vacuous('no read was answered with ok'), seen: '' };
  const verdict = mergeVerdicts(models.map((model) => checkAllowingExpiry(clientHistory, model, scenario)));
  const operations = formatCount(history.size, 'operation');
  if (verdict.kind !== 'broken') return { verdict, seen: `${operations}, ${models.join(' and ')}` };
  // Without an agreed ring, or with lost data, removing a member can leave a key without its newest version.
  const hasRemoval = trace.faultAndMemberEvents.some(({ event }) => isRemoval(event));
  if (wanted === 'promised' && hasRemoval && isPromiseVoid)
    return {
      verdict: undecided('levels guarantee nothing once members are removed, and some were'),
      seen: operations,
    };
  const strongest = clientHistory.operations().some(hasTtl)
    ? undefined
    : formatStrongestModel(clientHistory, scenario);
  return { verdict, seen: `${operations}, ${strongest ?? `not ${models.join(' and ')}`}` };
}

/** First checks the history as it is, which is much faster. */
function checkAllowingExpiry(
  clientHistory: ClientHistory,
  model: SingleModel,
  scenario: Scenario,
): Verdict<TraceWitness> {
  const check = (clients: ClientHistory): Verdict<TraceWitness> => {
    const { history, sessions, source } = adaptToModel(clients, model, scenario);
    return toTraceVerdict(checkModel(history, model, { budget: RUN_BUDGET, sessions }), source, model);
  };
  const strict = check(clientHistory);
  if (strict.kind !== 'broken' || !clientHistory.operations().some(hasTtl)) return strict;
  const verdict = check(allowExpiry(clientHistory, model, scenario));
  if (verdict.kind === 'broken')
    return broken({ ...verdict.witness, events: verdict.witness.events.filter((event) => !isExpiry(event)) });
  return model === 'convergent' ? undecided('convergent cannot judge values with a ttl') : verdict;
}

function isRemoval(event: RareEvent): boolean {
  return event.kind === 'noted' && event.note.kind === 'member-removed';
}

/**
 * Converts a verdict whose witness (the evidence for a violation) lists history operations into one that
 * lists trace events.
 * @param model the violated model, to be named in the message
 */
export function toTraceVerdict(
  verdict: Verdict<HistoryWitness>,
  clientHistory: ClientHistory,
  model?: string,
): Verdict<TraceWitness> {
  if (verdict.kind !== 'broken') return verdict;
  const { why, operations } = verdict.witness;
  const kind = model === undefined ? why : `not ${model}: ${why}`;
  const keyText = operations[0]?.key === undefined ? '' : `key ${operations[0].key}: `;
  return broken({ kind, why: `${keyText}${kind}`, events: clientHistory.findTraceEvents(operations) });
}

/** Parses a list such as `read your writes and monotonic reads`. Returns undefined for an unknown model. */
function parseModels(wanted: string): readonly SingleModel[] | undefined {
  if (wanted === 'holds' || wanted === 'broken') return ['linearizable'];
  const models = wanted.split(' and ').map((name) => SINGLE_MODELS.find((model) => model === name));
  return models.every((model) => model !== undefined) ? models : undefined;
}

/** Levels with a guarantee, from the strongest to the weakest. `cas` counts as `linearizable`. */
const LEVELS_WITH_GUARANTEE: readonly Level[] = ['linearizable', 'quorum'];

/** Returns the weakest level used on each key. */
function findWeakestLevels(operations: readonly Operation[], defaultLevel: Level): ReadonlyMap<Key, Level> {
  const levelByKey = new Map<Key, Level>();
  // Go from strongest to weakest, so that weaker levels overwrite stronger ones.
  for (const level of [...LEVELS_WITH_GUARANTEE, 'one'] as const)
    for (const operation of operations)
      if (getEffectiveLevel(operation, defaultLevel) === level) levelByKey.set(operation.key, level);
  return levelByKey;
}

/** Returns the level that an operation runs at. Compare-and-set uses consensus, so it is linearizable. */
function getEffectiveLevel({ kind, level }: Operation, defaultLevel: Level): Level {
  const effectiveLevel = kind === 'cas' ? 'cas' : (level ?? defaultLevel);
  return effectiveLevel === 'cas' ? 'linearizable' : effectiveLevel;
}

/** Returns the strongest model below `linearizable` with which this run would pass, if the scenario named it. */
export function findKeptModel(run: Omit<CheckerInput, 'wanted'>): ConsistencyModel | undefined {
  const clients = selectRegisterHistory({ ...run, wanted: 'holds' });
  const { history, sessions } = asWrittenOnce(clients, run.scenario);
  const options = { budget: STRONGEST_MODEL_BUDGET, sessions };
  // `convergent` is left out: the checker `convergence` says more.
  return CONSISTENCY_MODELS.slice(1, -1).find((name) =>
    parseModels(name)?.every((model) => checkModel(history, model, options).kind === 'holds'),
  );
}

/** Names the strongest model that every key satisfies. The weaker models cannot judge a key whose values repeat. */
function formatStrongestModel(clientHistory: ClientHistory, scenario: Scenario): string | undefined {
  const { history } = asWrittenOnce(clientHistory, scenario);
  const keyResults = findConsistencyByKey(history, { budget: STRONGEST_MODEL_BUDGET });
  const model = CONSISTENCY_MODELS.find((name) =>
    keyResults.every((key) => key?.satisfied.includes(name) ?? true),
  );
  if (model === undefined) return 'no model held for all keys';
  return model === 'linearizable' || keyResults.includes(undefined) ? undefined : `${model} at best`;
}
