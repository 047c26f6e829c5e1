/** Finds and loads the scenarios of stores, for `grade`. */

import { statSync } from 'node:fs';
import { basename, extname, join, relative, resolve, sep } from 'node:path';
import { must } from '../../base/lib/assert.ts';
import { attempt, catchError } from '../../base/lib/attempt.ts';
import { compareText } from '../../base/lib/order.ts';
import { readTestcaseText } from '../../base/os/read-text.ts';
import { badInput } from '../../base/os/user-error.ts';
import { locateTestcase } from '../../runner/open/examples.ts';
import { findTestcases, listEntries, listFilesBelow } from '../../runner/open/find.ts';
import { FOLDER_SCAN_EXTENSIONS as EXTENSIONS, isScenarioFile } from '../../runner/open/parse/testcase.ts';
import { loadAll, loadClassicTestcase, type Testcase } from '../../runner/open/testcase.ts';
import { testcaseName } from '../../runner/open/testcase-name.ts';
import { isMap } from '../../scenario/fields/schema-builders.ts';
import { ScenarioError } from '../../scenario/scenario-error.ts';
import { readYaml } from '../../scenario/yaml/yaml-text.ts';
import { prepareTestcase } from '../load.ts';
import { parseScenario, readScenarioFile } from '../scenario/read.ts';

export interface NamedStore {
  /** Tells it from the other stores, and names its folder in the output. */
  readonly name: string;
  readonly file: string;
}

type Sections = Readonly<Record<string, unknown>>;

const NO_STORE = 'has no services with a workload and rounds';
const DEFAULT_SWARM = { rounds: 6 };
/** A scenario with one of these chooses its faults or its length itself. */
const OWN_SCHEDULE = ['swarm', 'heal', 'end', 'finding'];

/** A `store` may be invalid. A file is `broken` if it is not even YAML, and `unrelated` if it is a scenario for another command. */
type FileKind = 'store' | 'broken' | 'unrelated' | 'other';
/** A subfolder, link or scenario in the folder of a class. One that cannot be listed is its own file. */
type Submission = { readonly root: string; readonly path: string; readonly files: readonly string[] };

/** Returns no stores if the paths are to be graded as classic testcases. `prefersStores` decides if they have both. */
export function findStores(
  paths: readonly string[],
  warn: (line: string) => void,
  { prefersStores = false } = {},
): readonly NamedStore[] {
  const roots = paths.map(locateTestcase);
  const submissions = roots.flatMap(listSubmissions);
  const kinds = new Map(submissions.flatMap(({ files }) => files.map((file) => [file, classifyFile(file)])));
  const known = [...kinds.keys()].filter((file) => kinds.get(file) === 'store');
  if (known.length === 0 || (!prefersStores && hasClassicTestcases(submissions))) {
    for (const root of roots) if (findTestcases([root], EXTENSIONS).every(isScenarioFile)) rejectStore(root);
    if (known[0]) warn(`only the *.conf files are graded; for stores such as ${known[0]}, add --workers 2`);
    return [];
  }
  // A damaged scenario is recognized by its name, or by lying where those of the others do.
  const names = ['orrery.yaml', ...known.map((file) => basename(file))];
  const getDepth = (file: string) => resolve(file, isScenarioFile(file) ? '..' : '').split(sep).length;
  const isExpected = (file: string): boolean =>
    (kinds.get(file) !== 'unrelated' && names.includes(basename(file))) ||
    (kinds.get(file) === 'broken' && known.filter((other) => getDepth(other) === getDepth(file)).length > 1);
  const chooseStores = ({ root, path, files }: Submission): readonly string[] => {
    const written = files.filter((file) => !relative(root, file).split(sep).includes('out'));
    const recognized = files.filter((file) => file === root || known.includes(file));
    const own = recognized.length > 0 ? recognized : written.filter(isExpected);
    const isMissing = files.length === 0 && known.length > 1 && !/^(\.|out$)/.test(basename(path));
    for (const file of isMissing ? [path] : written.filter((other) => !own.includes(other)))
      warn(`${file} is left out, since it ${kinds.get(file) === 'broken' ? 'cannot be read' : NO_STORE}`);
    return own;
  };
  const stores = roots.flatMap((root) => {
    const own = submissions.filter((submission) => submission.root === root).flatMap(chooseStores);
    return own.length > 0 ? own.sort(compareText) : [root];
  });
  return nameStores([...new Map(stores.map((file) => [resolve(file), file])).values()]);
}

function listSubmissions(root: string): readonly Submission[] {
  const paths = attempt(() => listEntries(root, EXTENSIONS).map(({ name }) => join(root, name)));
  if (paths === undefined) return [{ root, path: root, files: findTestcases([root], EXTENSIONS) }];
  return paths
    .filter((path) => EXTENSIONS.includes(extname(path)) || !attempt(() => statSync(path).isFile()))
    .map((path) => ({ root, path, files: attempt(() => listFilesBelow(path, EXTENSIONS)) ?? [path] }));
}

/** The `.conf` files are strays unless all of them can be graded together, or one at the top is a testcase. */
function hasClassicTestcases(submissions: readonly Submission[]): boolean {
  return [submissions.flatMap(({ files }) => files), ...submissions.map(({ path }) => [path])]
    .map((files) => [...new Set(files)].filter((file) => extname(file) === '.conf'))
    .some((files) => attempt(() => loadAll(files, loadClassicTestcase).length > 0));
}

function rejectStore(path: string): never {
  const text = attempt(() => listEntries(path, [])) ? undefined : readTestcaseText(path);
  // A misspelled section gets its own error.
  if (text !== undefined) readScenarioFile(text, path);
  const { services, workload } = text === undefined ? {} : parseScenario(text, path);
  if (services !== undefined && workload === undefined)
    throw badInput(
      `${path}: grade needs a workload, which says how clients write and read; add one, such as workload: { tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }`,
    );
  throw badInput(
    `${path}: scenarios have no points; run them without grade, or sweep them over many seeds; allowed: classic testcases, *.conf, or else only scenarios of stores, with services, workload and swarm: { rounds: 6 }`,
  );
}

/** Returns the testcase with its section `swarm`. A scenario without that section gets the usual rounds. */
export function loadStore(file: string): { readonly testcase: Testcase; readonly swarm: Sections } {
  if (classifyFile(file) !== 'store') rejectStore(file);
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

/** No error leaves this function, so that one file cannot stop a class. Loading the file reports it. */
function classifyFile(file: string): FileKind {
  if (file.endsWith('.conf')) return 'other';
  const text = attempt(() => (isScenarioFile(file) ? readTestcaseText(file) : undefined));
  if (text === undefined) return 'broken';
  const parsed = attempt(() => parseScenario(text, file));
  if (parsed === undefined) {
    if (/^(?:workload:|swarm:|[ \t]*\{)/m.test(text) && /\b(?:workload|swarm)"?:/.test(text)) return 'store';
    return attempt(() => readYaml(text, file).value) ? 'other' : 'broken';
  }
  const { services, workload, swarm, fieldsInFile } = parsed;
  const hasRounds =
    swarm?.rounds !== undefined || !OWN_SCHEDULE.some((field) => fieldsInFile.includes(field));
  if (services !== undefined && workload !== undefined && hasRounds) return 'store';
  return fieldsInFile.includes('clients') ? 'unrelated' : 'other';
}

/** Leaves out the parts that all paths share, so that `a/orrery.yaml` and `b/orrery.yaml` are `a` and `b`. */
function nameStores(files: readonly string[]): readonly NamedStore[] {
  const [only, second] = files;
  if (only !== undefined && second === undefined) return [{ name: testcaseName(only), file: only }];
  // A folder without a scenario must not change the names of the others.
  const usualName = basename(files.find(isScenarioFile) ?? '');
  const paths = files.map((file) => resolve(file, isScenarioFile(file) ? '' : usualName).split(sep));
  while (paths.length > 0 && paths.every((parts) => parts.length > 1 && parts[0] === paths[0]?.[0]))
    for (const parts of paths) parts.shift();
  const shareName = paths.every((parts) => parts.length > 1 && parts.at(-1) === paths[0]?.at(-1));
  const short = paths.map((parts) =>
    shareName ? parts.slice(0, -1).join('/') : parts.join('/').replace(/\.\w+$/, ''),
  );
  const names = new Set(short).size === files.length ? short : paths.map((parts) => parts.join('/'));
  return files.map((file, index) => ({ name: must(names[index], 'a name'), file }));
}
