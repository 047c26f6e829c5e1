/** Finds and loads the scenarios of stores, for `grade`. */

import { resolve, sep } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { catchError } from '../../base/lib/attempt.ts';
import { readTestcaseText } from '../../base/os/read-text.ts';
import { badInput } from '../../base/os/user-error.ts';
import { isMap } from '../../sim/scenario/file/schema-builders.ts';
import { readYaml } from '../../sim/scenario/file/yaml-text.ts';
import { ScenarioError } from '../../sim/scenario/scenario-error.ts';
import { findTestcases } from './find.ts';
import { prepareTestcase } from './load.ts';
import { parseScenario, readScenarioFile } from './parse/scenario-file.ts';
import { FOLDER_SCAN_EXTENSIONS, isScenarioFile } from './parse/testcase.ts';
import type { Testcase } from './testcase.ts';
import { testcaseName } from './testcase-name.ts';

export interface NamedStore {
  /** Tells it from the other stores, and names its folder in the output. */
  readonly name: string;
  readonly file: string;
}

type Sections = Readonly<Record<string, unknown>>;

const DEFAULT_SWARM = { rounds: 6 };
/** A scenario with one of these chooses its faults or its length itself. */
const OWN_SCHEDULE = ['swarm', 'heal', 'end', 'finding'];

/** Returns no stores if all paths have classic testcases. In a folder, other YAML files are left out. */
export function findStores(paths: readonly string[], warn: (line: string) => void): readonly NamedStore[] {
  const found = paths.map((path) => ({ path, files: findTestcases([path], FOLDER_SCAN_EXTENSIONS) }));
  const scenarios = found.filter(({ files }) => files.every(isScenarioFile));
  const stores = scenarios.flatMap(({ path, files }) => {
    const own = files.filter(mayBeStore);
    if (own.length > 0 && scenarios.length === found.length) {
      const others = files.filter((file) => !own.includes(file) && !file.split(sep).includes('out'));
      for (const file of others)
        warn(`${file} is left out, since it has no services with a workload and rounds`);
      return own;
    }
    // A misspelled section gets its own error.
    if (own.length === 0 && files[0] === path) readScenarioFile(readTestcaseText(path), path);
    const { services, workload } = files[0] === path ? parseScenario(readTestcaseText(path), path) : {};
    if (services !== undefined && workload === undefined)
      throw badInput(
        `${path}: grade needs a workload, which says how clients write and read; add one, such as workload: { tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }`,
      );
    throw badInput(
      `${path}: scenarios have no points; run them without grade, or sweep them over many seeds; allowed: classic testcases, *.conf, or else only scenarios of stores, with services, workload and swarm: { rounds: 6 }`,
    );
  });
  return nameStores([...new Map(stores.map((file) => [resolve(file), file])).values()]);
}

/** Returns the testcase with its section `swarm`. A scenario without that section gets the usual rounds. */
export function loadStore(file: string): { readonly testcase: Testcase; readonly swarm: Sections } {
  const text = readTestcaseText(file);
  const sections = readYaml(text, file).value as Sections;
  const { swarm } = sections;
  if (isMap(swarm)) return { testcase: prepareTestcase({ file, text }), swarm: { ...swarm } };
  // An appended line keeps the positions in error messages right, but cannot extend every document, such as JSON.
  const appended = `${text.replace(/^\.\.\.(?=\s|$)/m, '')}\nswarm: ${JSON.stringify(DEFAULT_SWARM)}\n`;
  const completed =
    catchError(ScenarioError, () => readYaml(appended, file)) instanceof Error
      ? JSON.stringify({ ...sections, swarm: DEFAULT_SWARM }, undefined, 2)
      : appended;
  return { testcase: prepareTestcase({ file, text: completed }), swarm: DEFAULT_SWARM };
}

/** An invalid file counts if it looks like a scenario of services, so that its error is reported. */
function mayBeStore(file: string): boolean {
  const text = readTestcaseText(file);
  const parsed = catchError(ScenarioError, () => parseScenario(text, file));
  if (parsed instanceof Error)
    return /^(?:workload:|swarm:|\s*\{)/m.test(text) && /\b(?:workload|swarm)"?:/.test(text);
  const { services, workload, swarm, fieldsInFile } = parsed;
  const hasRounds =
    swarm?.rounds !== undefined || !OWN_SCHEDULE.some((field) => fieldsInFile.includes(field));
  return services !== undefined && workload !== undefined && hasRounds;
}

/** Leaves out the parts that all paths share, so that `a/orrery.yaml` and `b/orrery.yaml` are `a` and `b`. */
function nameStores(files: readonly string[]): readonly NamedStore[] {
  const [only, second] = files;
  if (only !== undefined && second === undefined) return [{ name: testcaseName(only), file: only }];
  const paths = files.map((file) => resolve(file).split(sep));
  while (paths.length > 0 && paths.every((parts) => parts.length > 1 && parts[0] === paths[0]?.[0]))
    for (const parts of paths) parts.shift();
  const shareName = paths.every((parts) => parts.length > 1 && parts.at(-1) === paths[0]?.at(-1));
  const short = paths.map((parts) =>
    shareName ? parts.slice(0, -1).join('/') : parts.join('/').replace(/\.\w+$/, ''),
  );
  const names = new Set(short).size === files.length ? short : paths.map((parts) => parts.join('/'));
  return files.map((file, index) => ({ name: must(names[index], 'a name'), file }));
}
