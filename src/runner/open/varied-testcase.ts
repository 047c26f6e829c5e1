/** Loads a testcase with `--loss` or `--set`. The schema of scenario files checks the values, also for a `.conf` file. */

import { catchError } from '../../base/lib/attempt.ts';
import { formatPercent, parseRatio, type Ratio } from '../../base/lib/ratio.ts';
import { findSimilarName } from '../../base/lib/similar-name.ts';
import { applicationCommand } from '../../base/os/home.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { buildScenario } from '../../scenario/build.ts';
import { SHORTHANDS } from '../../scenario/check/check.ts';
import type { FileExtension, ScenarioFile } from '../../scenario/file/scenario-fields.ts';
import { ScenarioError } from '../../scenario/scenario-error.ts';
import { readYaml } from '../../scenario/yaml/yaml-text.ts';
import { formatVariationFlags, getVariation, SCENARIO_NAMES, type StatedValues } from '../run/variation.ts';
import {
  parseScenario,
  requireFittingDesign,
  SETTING_NAMES,
  validateScenario,
} from './parse/scenario-file.ts';
import {
  DEFAULT_SEED,
  findSettingOfConfName,
  isScenarioFile,
  type ParsedTestcase,
  readClassic,
} from './parse/testcase.ts';
import type { Testcase, TestcaseText } from './testcase.ts';
import { testcaseName } from './testcase-name.ts';

const NAMES = [...SCENARIO_NAMES, ...SETTING_NAMES];
const EMPTY_CLASSIC_SCENARIO = '{ title: classic, profile: classic }';

/** @throws UserError, ScenarioError */
export function prepareVariedTestcase(source: TestcaseText, extension?: FileExtension): Testcase {
  const { file, loss, set = {} } = source;
  for (const name of Object.keys(set)) checkName(name);
  if (loss !== undefined && 'loss' in set)
    throw badUsage('--loss and --set loss mean the same; give only one');
  const { seed = DEFAULT_SEED, build } = isScenarioFile(file)
    ? varyScenario(source, extension)
    : varyClassic(source);
  const kind = isScenarioFile(file) || build().grading === undefined ? 'scenario' : 'classic';
  return { file, ...getVariation(source), name: testcaseName(file), kind, seed, build, source };
}

function checkName(name: string): void {
  if (NAMES.includes(name)) return;
  const similar =
    findSettingOfConfName(name) ??
    findSimilarName(name, NAMES) ??
    NAMES.find((known) => known.toLowerCase().includes(name.toLowerCase()));
  throw badUsage(
    `--set ${name}: no such setting${similar === undefined ? '' : ` (did you mean ${similar}?)`}; allowed: nodes, loss, latency, and the settings in ${applicationCommand()} help scenario`,
  );
}

function varyClassic({ file, text, loss, set = {} }: TestcaseText): ParsedTestcase {
  const { settings, cluster, network } = applyValues(EMPTY_CLASSIC_SCENARIO, file, set);
  return readClassic(text, file, {
    settings,
    nodeCount: 'nodes' in set ? cluster.nodes : undefined,
    latency: 'latency' in set ? network.latency : undefined,
    loss: loss === undefined ? network.loss : parseLoss(loss),
  });
}

function varyScenario(
  { file, text, loss, set = {} }: TestcaseText,
  extension: FileExtension | undefined,
): ParsedTestcase {
  if (loss !== undefined)
    throw badUsage(
      `${file}: --loss is for classic testcases, *.conf; in a scenario, add to faults: { at: 50, loss: ${formatPercent(parseLoss(loss))}, until: 300 }`,
    );
  const varied = applyValues(text, file, set, extension);
  return { seed: varied.seed, build: (seed = varied.seed) => buildScenario(varied, seed) };
}

function parseLoss(loss: string): Ratio {
  const probability = parseRatio(loss);
  if (probability !== undefined) return probability;
  throw badUsage(
    `--loss is '${loss}'; allowed: a probability from 0 to 1 with at most six decimals, such as 0.1`,
  );
}

/** Parses a scenario file as if it had these values. */
function applyValues(text: string, file: string, set: StatedValues, extension?: FileExtension): ScenarioFile {
  const original = parseScenario(text, file, extension);
  if ((original.protocol ?? original.system) !== undefined)
    throw badUsage(
      `${file}: --set is for the built-in store, which this scenario does not run; edit the file instead`,
    );
  const { value, positions } = readYaml(text, file);
  const sections = { ...(value as Record<string, object>) };
  for (const [name, stated] of Object.entries(set)) {
    const [section, field] = findField(name, original);
    sections[section] = { ...sections[section], [field]: parseValue(stated) };
  }
  const varied = catchError(ScenarioError, () => {
    const changed = validateScenario({ value: sections, positions }, extension);
    requireFittingDesign(changed, positions);
    return changed;
  });
  if (varied instanceof ScenarioError) {
    const flags = formatVariationFlags({ set }).join(' ');
    const lines = varied.diagnostics.map(
      ({ problem, allowed }) => `${file} with ${flags}: ${problem}; allowed: ${allowed}`,
    );
    throw badUsage(lines.join('\n') || varied.message);
  }
  // A swarm goes on drawing the rest of a section that the file omits.
  return { ...varied, fieldsInFile: original.fieldsInFile };
}

function findField(
  name: string,
  { swarm, fieldsInFile, cluster }: ScenarioFile,
): readonly [section: string, field: string] {
  if (name === 'loss' || name === 'latency') return ['network', name];
  if (name === 'nodes') return [swarm && !fieldsInFile.includes('cluster') ? 'swarm' : 'cluster', name];
  const [shorthand] = SHORTHANDS.find(([, setting]) => setting === name) ?? [];
  return shorthand && cluster[shorthand] !== undefined ? ['cluster', shorthand] : ['settings', name];
}

/** As the reader of YAML does, this leaves decimals as text. A range such as `1..8` is for the latency. */
function parseValue(text: string): string | number | boolean | object {
  const [, min, max] = /^(\d+)\.\.(\d+)$/.exec(text) ?? [];
  if (min !== undefined) return { min: Number(min), max: Number(max) };
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?\d+$/.test(text) ? Number(text) : text;
}
