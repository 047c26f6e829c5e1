/** Reads the finding that `explore --near` names, or that `grade` retries. */

import { existsSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import { readTestcaseText } from '../../base/os/read-text.ts';
import { badInput } from '../../base/os/user-error.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { buildScenario } from '../../scenario/build.ts';
import type { FindingRecord } from '../../scenario/finding.ts';
import { listHostNames } from '../../scenario/host-names.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { NearFinding } from '../explore/search/near.ts';
import { listOwnActs } from '../explore/search/rounds/plan.ts';
import { EFFECTS } from '../nemesis/generators/rare-moments.ts';
import { listPermissions } from '../plan/rounds/limits.ts';
import type { FaultEffect } from '../plan/rounds/scripts.ts';
import { parseScenario } from '../scenario/read.ts';
import { listSituations, planRun } from './search/situations.ts';

const effect = v.picklist(Object.keys(EFFECTS) as FaultEffect[]);
const percent = v.pipe(v.number(), v.integer(), v.minValue(0));
const tacticsSchema = v.optional(
  v.pipe(
    v.string(),
    v.parseJson(),
    v.object({
      aims: v.array(v.string()),
      effects: v.pipe(v.array(effect), v.nonEmpty()),
      sideEffect: effect,
      answerPercent: percent,
      endPercent: percent,
      sidePercent: percent,
      waitPercent: percent,
      reads: percent,
      writes: percent,
      isBusy: v.exactOptional(v.boolean()),
    }),
  ),
);

export function readNearFinding(file: string, searched: Testcase, warn: (line: string) => void): NearFinding {
  const saved = readScenario(file);
  const { finding: record } = saved;
  if (record === undefined)
    throw badInput(
      `${file}: has no field finding; give --near a scenario that explore or shrink has saved, or leave --near out`,
    );
  if (record.sweep)
    throw badInput(
      `${file}: was shrunk from a scenario without rounds, whose faults --near cannot repeat; use sweep on that scenario`,
    );
  const current = searched.build(saved.seed);
  // Unless `explore` or `grade` has found it, it was shrunk from the rounds of its seed.
  const unshrunk = (record.runs ?? record.row) === undefined ? current : readUnshrunk(file, record, warn);
  const scenario = unshrunk ?? saved;
  const describe = (one: Scenario): string =>
    `${listHostNames(one)} ${one.workload?.kind} ${one.recoveryTicks === undefined}`;
  if (current.roundLimits && describe(saved) !== describe(current))
    throw badInput(
      `${file}: its hosts or its workload differ from those of ${searched.file}; leave --near out`,
    );
  const tactics = v.safeParse(tacticsSchema, scenario.finding?.tactics);
  if (!tactics.success)
    throw badInput(`${file}: finding.tactics is damaged in its unshrunk form; remove that field`);
  const allowed = current.roundLimits && listPermissions(current.roundLimits);
  // The `grade` of 0.6.0 did not record what was allowed.
  const isRecent = record.row === undefined || statSync(file).mtimeMs >= statSync(searched.file).mtimeMs;
  const isAllowed = record.allowed?.match(/\S+/g)?.every((word) => allowed?.includes(word)) ?? isRecent;
  const isListed = !current.roundLimits || !(unshrunk ?? record.row) || listsActsOf(current, scenario);
  // The extra requests of a row overwrite and delete keys at their own pace, which the workload may have ruled out since.
  const describeWrites = ({ workload }: Scenario): unknown => [
    workload?.once,
    workload?.singleWriter,
    saved.workload?.deletes && workload?.deletes,
    current.roundLimits?.hasDefaultPace || workload?.loop,
  ];
  const hasSameWrites =
    record.row === undefined || isDeepStrictEqual(describeWrites(saved), describeWrites(current));
  const canRepeat =
    isAllowed && hasSameWrites && isListed && `${listHostNames(scenario)}` === `${listHostNames(current)}`;
  if (!canRepeat)
    warn(
      record.row === undefined
        ? `${searched.file} now has other hosts or allows fewer faults, so the faults of the finding are not repeated`
        : `${searched.file} has changed its faults, hosts or workload, so the saved faults of earlier findings are not repeated`,
    );
  const row =
    current.roundLimits &&
    listSituations(current).find(({ name, obstacle }) => name === record.row && !obstacle);
  return {
    record,
    scenario: canRepeat ? scenario : undefined,
    cut:
      record.row && record.unshrunk && unshrunk
        ? { scenario: saved, wholeFile: join(dirname(file), record.unshrunk) }
        : undefined,
    tactics: tactics.output,
    planRow: row && ((attempt) => planRun(row, attempt)),
  };
}

/** Whether a scenario still has all the faults that an earlier one listed beside its rounds, at whichever times. */
function listsActsOf(current: Scenario, earlier: Scenario): boolean {
  const listActions = (scenario: Scenario): readonly object[] =>
    listOwnActs(scenario).map((act) => ({ ...act, at: 0, number: 0, fault: 0, request: 0 }));
  const actions = listActions(current);
  return listActions(earlier).every((action) => actions.some((one) => isDeepStrictEqual(one, action)));
}

function readUnshrunk(
  file: string,
  { unshrunk }: FindingRecord,
  warn: (line: string) => void,
): Scenario | undefined {
  if (unshrunk === undefined) return undefined;
  const path = join(dirname(file), unshrunk);
  if (existsSync(path)) return readScenario(path);
  warn(`${path} is missing, so only the shrunk faults are repeated; they are less likely to meet the bug`);
  return undefined;
}

/** Loads none of its programs. */
export function readScenario(file: string): Scenario {
  const parsed = parseScenario(readTestcaseText(file), file);
  return buildScenario(parsed, parsed.seed);
}
