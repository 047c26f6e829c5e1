/**
 * Explains violations that may come from how a history was recorded, or from how another checker reads it. A
 * reading is tried only if it concerns the evidence, since the same evidence would otherwise remain.
 */
import { isList, type Json } from '../base/lib/json.ts';
import { isNilRead, parseNumericText } from './history/readings.ts';
import { isReadVerb } from './history/verb.ts';
import type { ModelName } from './judge-model.ts';
import type { CheckOptions, Finding } from './judged-events.ts';
import type { Violation } from './models/object-model.ts';
import type { ClientOperation } from './operation.ts';

export interface BrokenHistory {
  readonly model: ModelName;
  readonly options: CheckOptions;
  listOperations(): Iterable<ClientOperation>;
  /** Checks the history again, with these options in addition. */
  judgeWith(options: CheckOptions): Finding;
}

interface Reading {
  readonly options: CheckOptions;
  readonly flag: string;
  readonly explanation: string;
}

/** For models that are guessed: one that allows more, and what that is. */
const WEAKER_MODELS: Readonly<Partial<Record<ModelName, readonly [ModelName, string]>>> = {
  bank: ['overdraft-bank', 'some banks allow balances below zero'],
  mutex: ['reentrant-mutex', 'some locks can be acquired again by their owner'],
  'fifo-queue': ['unordered-queue', 'some queues keep no order'],
};

/** Adds a note that names a lenient reading under which the history passes, if there is one. */
export function addLenientReading(finding: Finding, history: BrokenHistory): Finding {
  const { verdict, notes } = finding;
  if (verdict.kind !== 'broken') return finding;
  const readings = listReadings(verdict, history);
  const passes = (combination: readonly Reading[]): boolean =>
    judgeWith(combination).verdict.kind === 'holds';
  const judgeWith = (combination: readonly Reading[]): Finding =>
    history.judgeWith(Object.assign({}, ...combination.map(({ options }) => options)));
  let passing: readonly Reading[] | undefined;
  for (const reading of readings) {
    const next = judgeWith([reading]).verdict;
    // One reading may uncover evidence that another one explains.
    const others =
      next.kind === 'broken' ? listReadings(next, history).filter(({ flag }) => flag !== reading.flag) : [];
    if (next.kind === 'holds') passing = [reading];
    else if (others.length > 0 && passes([reading, ...others])) passing = [reading, ...others];
    if (passing !== undefined) break;
  }
  if (passing === undefined) {
    // A mix-up of types is worth knowing even if the history has other faults.
    const mixUps = readings.filter(({ options }) => options.textIsNumber === true);
    return {
      ...finding,
      notes: [
        ...notes,
        ...mixUps.map(({ explanation, flag }) => `${explanation} (${flag} takes them as equal)`),
      ],
    };
  }
  const flags = passing
    .map(({ flag }) => flag)
    .sort()
    .join(' ');
  const note = `${passing.map(({ explanation }) => explanation).join('; ')}; with ${flags} the history passes`;
  return { verdict, notes: [...notes, note], passesWith: flags };
}

function listReadings({ operations, anomaly }: Violation, history: BrokenHistory): readonly Reading[] {
  const { model, options } = history;
  const readings: Reading[] = [];
  const readsNil = ({ f, outcome, output = null }: ClientOperation): boolean =>
    outcome === 'ok' &&
    (isReadVerb(f)
      ? output === null
      : model === 'multi-register' && isList(output) && output.some(isNilRead));
  if (options.nilIsUnknown !== true && model !== 'kv' && operations.some(readsNil))
    readings.push({
      options: { nilIsUnknown: true },
      flag: '--nil-is-unknown',
      explanation: 'Knossos takes a read of nil for a read with an unknown result',
    });
  const mixUp = options.textIsNumber === true ? undefined : findMixUp(operations, history);
  if (mixUp !== undefined)
    readings.push({ options: { textIsNumber: true }, flag: '--text-is-number', explanation: mixUp });
  // A refused compare-and-set has a note of its own.
  if (anomaly !== 'failed compare-and-set' && operations.some(({ outcome }) => outcome === 'failed'))
    readings.push({
      options: { failIsUnknown: true },
      flag: '--fail-is-unknown',
      explanation: 'fail says that an operation did not happen, and one that timed out must end with info',
    });
  const [weakerModel, explanation = ''] =
    (options.model === undefined ? WEAKER_MODELS[model] : undefined) ?? [];
  if (weakerModel !== undefined)
    readings.push({ options: { model: weakerModel }, flag: `--model ${weakerModel}`, explanation });
  return readings;
}

/** Describes a value in the evidence that was written as a number and read as a text, or the reverse. */
function findMixUp(
  evidence: readonly ClientOperation[],
  { listOperations }: BrokenHistory,
): string | undefined {
  // By the value that would have been written: the value that was found.
  const suspects = new Map<Json, Json>();
  for (const { f, input, output, outcome } of evidence)
    for (const found of listScalars(f === 'cas' && outcome === 'ok' ? input : output)) {
      if (typeof found === 'number') suspects.set(String(found), found);
      else if (typeof found === 'string' && parseNumericText(found) !== found)
        suspects.set(Number(found), found);
    }
  if (suspects.size === 0) return undefined;
  const describe = (value: Json): string =>
    `the ${typeof value === 'number' ? 'number' : 'text'} ${JSON.stringify(value)}`;
  for (const { input } of listOperations())
    for (const written of listScalars(input)) {
      const found = suspects.get(written);
      if (found !== undefined) return `${describe(found)} was read where ${describe(written)} was written`;
    }
  return undefined;
}

function listScalars(value: Json | undefined): readonly Json[] {
  if (value === undefined || value === null) return [];
  return typeof value === 'object' ? Object.values(value).flatMap(listScalars) : [value];
}
