/** The checker `register`: whether the history of each key satisfies a consistency model. */
import type { SingleModel } from '../check/consistency/check-model.ts';
import { CONSISTENCY_MODELS, checkModel, SINGLE_MODELS } from '../check/consistency/check-model.ts';
import { findConsistencyByKey } from '../check/consistency/consistency-by-key.ts';
import { outcomeCode } from '../check/history/history.ts';
import type { Budget } from '../check/linearizable/round-robin.ts';
import type { Judgement, TraceWitness } from '../check/trace/witness.ts';
import type { HistoryWitness, Verdict } from '../check/verdict.ts';
import { broken, mergeVerdicts, undecided, vacuous } from '../check/verdict.ts';
import type { Key } from '../core/ids.ts';
import type { Level, Operation } from '../core/operation.ts';
import { count } from '../lib/words.ts';
import type { RareEvent } from '../trace/event.ts';
import type { CheckerInput } from './checker-input.ts';
import type { ClientHistory } from './client-history.ts';

/**
 * The guarantee of a level for one key, while its members are fixed and a majority of its replicas is up.
 * `quorum` is not linearizable: if a coordinator repeats a write above a concurrent one, reads may return x, y
 * and x again.
 */
const GUARANTEES: Readonly<Record<Level, readonly SingleModel[]>> = {
  one: [],
  quorum: ['read your writes', 'monotonic reads'],
  linearizable: ['linearizable'],
  cas: ['linearizable'],
};

/** About one second and 64 MiB. The budget is small because a sweep checks thousands of runs. */
const RUN_BUDGET: Budget = { steps: 20_000_000, words: 1 << 24 };
/** The budget for finding the strongest model that still holds after a failure. */
const STRONGEST_BUDGET: Budget = { steps: 2_000_000, words: 1 << 22 };

/**
 * Checks that the history of each key is allowed by the wanted model; `holds` and `broken` refer to
 * linearizability.
 */
export function checkRegister(run: CheckerInput): Judgement {
  const { wanted, clients } = run;
  if (wanted === 'promised') return judgeByLevels(run);
  const models = parseModels(wanted);
  if (models === undefined) return { verdict: undecided(`no model is called ${wanted}`), seen: '' };
  return judgeClients(run, clients, models);
}

/** Checks each key against the weakest level of its operations. */
function judgeByLevels(run: CheckerInput): Judgement {
  const { clients, scenario } = run;
  const defaultLevel = scenario.settings.level ?? 'quorum';
  // Reads at level `one` guarantee nothing, and do not affect other operations.
  const guaranteedClients = clients.filter(
    (operation) => operation.kind !== 'read' || getEffectiveLevel(operation, defaultLevel) !== 'one',
  );
  const levels = findWeakestLevels(guaranteedClients.operations(), defaultLevel);
  const judgements = LEVELS_WITH_GUARANTEE.flatMap((level) => {
    const clientsOfLevel = guaranteedClients.filter(({ key }) => levels.get(key) === level);
    return clientsOfLevel.operations().length === 0
      ? []
      : [judgeClients(run, clientsOfLevel, GUARANTEES[level])];
  });
  const keys = new Set(clients.operations().map(({ key }) => key));
  const keysWithoutGuarantee = [...keys].filter((key) => (levels.get(key) ?? 'one') === 'one').length;
  if (judgements.length === 0) {
    const why = keysWithoutGuarantee === 0 ? 'no client sent a request' : 'level one guarantees nothing';
    return { verdict: vacuous(why), seen: '' };
  }
  const verdicts = judgements.map(({ verdict }) => verdict);
  const decisiveVerdicts = verdicts.filter(
    (verdict) => verdict.kind !== 'undecided' || verdict.vacuous !== true,
  );
  const seen = judgements.map((part) =>
    part.verdict.kind === 'undecided' ? part.verdict.reason : part.seen,
  );
  if (keysWithoutGuarantee > 0) seen.push(`${count(keysWithoutGuarantee, 'key')} without a guarantee`);
  return {
    verdict: mergeVerdicts(decisiveVerdicts.length === 0 ? verdicts : decisiveVerdicts),
    seen: seen.join('; '),
  };
}

/** Checks the models. If they only fail because of values with a time to live, the verdict is undecided. */
function judgeClients(run: CheckerInput, clients: ClientHistory, models: readonly SingleModel[]): Judgement {
  const judgement = judgeModels(run, clients, models);
  if (judgement.verdict.kind !== 'broken') return judgement;
  const withoutExpiring = clients.withoutExpiringKeys();
  if (withoutExpiring === clients) return judgement;
  const withoutExpiringJudgement = judgeModels(run, withoutExpiring, models);
  if (withoutExpiringJudgement.verdict.kind === 'broken') return withoutExpiringJudgement;
  return { verdict: undecided('values with a ttl expired, which no model supports'), seen: judgement.seen };
}

function judgeModels(
  { wanted, trace }: CheckerInput,
  clients: ClientHistory,
  models: readonly SingleModel[],
): Judgement {
  const history = clients.history();
  if (history.size === 0) return { verdict: vacuous('no client sent a request'), seen: '' };
  if (!history.outcome.includes(outcomeCode.ok))
    return { verdict: vacuous('no operation was answered with ok'), seen: '' };
  const sessions = clients.buildClientSessions();
  const verdict = mergeVerdicts(
    models.map((model) =>
      toTraceVerdict(checkModel(history, model, { budget: RUN_BUDGET, sessions }), clients, model),
    ),
  );
  const operations = count(history.size, 'operation');
  if (verdict.kind !== 'broken') return { verdict, seen: `${operations}, ${models.join(' and ')}` };
  if (wanted === 'promised' && trace.faultAndMemberEvents.some(({ event }) => isRemoval(event)))
    return {
      verdict: undecided('levels guarantee nothing once members are removed, and some were'),
      seen: operations,
    };
  return { verdict, seen: `${operations}, ${formatStrongestModel(clients)}` };
}

function isRemoval(event: RareEvent): boolean {
  return event.kind === 'noted' && event.note.kind === 'member-removed';
}

/** Converts a verdict on a history to one with the events of the run. */
export function toTraceVerdict(
  verdict: Verdict<HistoryWitness>,
  clients: ClientHistory,
  expectation?: string,
): Verdict<TraceWitness> {
  if (verdict.kind !== 'broken') return verdict;
  const { why, operations } = verdict.witness;
  const kind = expectation === undefined ? why : `not ${expectation}: ${why}`;
  const keyText = operations[0]?.key === undefined ? '' : `key ${operations[0].key}: `;
  return broken({ kind, why: `${keyText}${kind}`, events: clients.findRunEvents(operations) });
}

/** The consistency models that an expectation names; there may be two, joined by `and`. */
function parseModels(wanted: string): readonly SingleModel[] | undefined {
  if (wanted === 'holds' || wanted === 'broken') return ['linearizable'];
  const models = wanted.split(' and ').map((name) => SINGLE_MODELS.find((model) => model === name));
  return models.every((model) => model !== undefined) ? models : undefined;
}

/** Levels with a guarantee, from the strongest to the weakest. `cas` counts as `linearizable`. */
const LEVELS_WITH_GUARANTEE: readonly Level[] = ['linearizable', 'quorum'];

function findWeakestLevels(operations: readonly Operation[], defaultLevel: Level): ReadonlyMap<Key, Level> {
  const levels = new Map<Key, Level>();
  for (const weakest of [...LEVELS_WITH_GUARANTEE, 'one'] as const)
    for (const operation of operations)
      if (getEffectiveLevel(operation, defaultLevel) === weakest) levels.set(operation.key, weakest);
  return levels;
}

/** Compare-and-set uses consensus at any level, and `cas` guarantees what `linearizable` does. */
function getEffectiveLevel({ kind, level }: Operation, defaultLevel: Level): Level {
  const effectiveLevel = kind === 'cas' ? 'cas' : (level ?? defaultLevel);
  return effectiveLevel === 'cas' ? 'linearizable' : effectiveLevel;
}

/** The strongest model that holds for every key. */
function formatStrongestModel(clients: ClientHistory): string {
  const keys = findConsistencyByKey(clients.history(), { budget: STRONGEST_BUDGET }).filter(
    (key) => key !== undefined,
  );
  if (keys.length === 0) return 'not linearizable';
  const model = CONSISTENCY_MODELS.find((name) => keys.every(({ satisfied }) => satisfied.includes(name)));
  return model === undefined ? 'no model held for all keys' : `${model} at best`;
}
