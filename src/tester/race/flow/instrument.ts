/** Puts the hook and the script on the hosts of a scenario, and reads what the hook reports. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '../../../base/lib/assert.ts';
import { tryParseJson } from '../../../base/lib/json.ts';
import { INSTALL_ROOT } from '../../../base/os/home.ts';
import type { SystemCode } from '../../../runner/external-system.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { ProcessPlan } from '../../plan/services.ts';
import type { ServicesCode } from '../../services/hosting/services-code.ts';
import { NODE_HOOK } from '../../services/native/runtime-hooks.ts';
import { listCopiedFields } from './copied-fields.ts';
import { isObject, type Schema } from './description.ts';
import { loadOpenApi } from './find-description.ts';
import { REPORT_MARK, type Report } from './hook/report.ts';

type Files = Readonly<Record<string, string>>;

/** The only client of the scenario. Runs with and without a script share their set-up. */
export const CLIENT_COMMAND =
  "sh -c 'if test -e /run/flow.mjs; then exec node /run/flow.mjs; fi; exec sleep 1000000'";

export function withScript(scenario: Scenario, script: string): Scenario {
  return withFiles(scenario, { '/run/flow.mjs': script }, ({ command }) => command === CLIENT_COMMAND);
}

export function withReadyCommand(scenario: Scenario, service: string, command: string): Scenario {
  return withPlans(scenario, (plan) => (plan.service === service ? { ...plan, ready: { command } } : plan));
}

export function withHook(scenario: Scenario): Scenario {
  const dist = join(INSTALL_ROOT, 'dist');
  const python = readdirSync(join(dist, 'orrery_flow'))
    .sort()
    .map((name) => `orrery_flow/${name}`);
  const files = {
    ...Object.fromEntries(
      ['flow-hook.cjs', ...python].map((name) => [`/run/${name}`, readFileSync(join(dist, name), 'utf8')]),
    ),
    '/run/orrery.cjs': `${NODE_HOOK['/run/orrery.cjs']}require('/run/flow-hook.cjs');\n`,
  };
  return withFiles(scenario, files, ({ use, role }) => use === undefined && role === undefined);
}

function withFiles(scenario: Scenario, files: Files, isMeant: (plan: ProcessPlan) => boolean): Scenario {
  return withPlans(scenario, (plan, written) =>
    plan.command !== undefined && isMeant(written)
      ? { ...plan, runFiles: { ...plan.runFiles, ...files } }
      : plan,
  );
}

function withPlans(
  scenario: Scenario,
  change: (resolved: ProcessPlan, written: ProcessPlan) => ProcessPlan,
): Scenario {
  const system = must(scenario.system, 'services');
  const original = system.code as ServicesCode & SystemCode;
  const code: typeof original = {
    ...original,
    resolvePlan: (written) => change(original.resolvePlan(written), written),
  };
  return { ...scenario, system: { ...system, code } };
}

/** A supervisor may put its own words before a line. */
export function readReports(lines: readonly string[]): readonly Report<Schema>[] {
  return [...new Set(lines)].flatMap((line): readonly Report<Schema>[] => {
    const [, encoded] = line.split(REPORT_MARK);
    const report = encoded === undefined ? undefined : parseReport(encoded);
    if (report === undefined) return [];
    if (report.kind === 'copy') {
      const reads = listCopiedFields(report.source)?.map((name) => ({
        kind: report.place,
        path: [...report.path, name],
      }));
      return reads === undefined ? [] : [report, ...reads];
    }
    if (!('schema' in report)) return [report];
    return [{ ...report, schema: loadOpenApi().readSchema(report.schema) }];
  });
}

function parseReport(encoded: string): Report | undefined {
  // The process may have died in the middle of the line.
  const report = tryParseJson(`${Buffer.from(encoded, 'base64')}`);
  return isObject(report) ? (report as Report) : undefined;
}
