/** Loads testcase files, together with the code that their hosts run. */

import { existsSync } from 'node:fs';
import { extname } from 'node:path';
import { applicationCommand } from '../../base/os/home.ts';
import { quotePath } from '../../base/os/quote.ts';
import { readTestcaseText } from '../../base/os/read-text.ts';
import { badInput, badUsage } from '../../base/os/user-error.ts';
import type { FileExtension } from '../../scenario/file/scenario-fields.ts';
import type { ProtocolProgram } from '../../scenario/protocol-program.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { bundleProtocol } from '../../systems/protocol/load/bundle.ts';
import { loadProgram } from '../../systems/protocol/load/load.ts';
import { getVariation, isVaried, type Variation } from '../run/variation.ts';
import { findTestcases } from './find.ts';
import { isUserError } from './internal-error.ts';
import { prepareOwnNodeTestcase, requireOwnNodeFits } from './own-node-testcase.ts';
import { parseScenario, readScenarioFile } from './parse/scenario-file.ts';
import {
  DEFAULT_SEED,
  FOLDER_SCAN_EXTENSIONS,
  isScenarioFile,
  type ParsedTestcase,
  readClassic,
} from './parse/testcase.ts';
import { loadAll, type Testcase, type TestcaseText } from './testcase.ts';
import { testcaseName } from './testcase-name.ts';
import { prepareVariedTestcase } from './varied-testcase.ts';

/** What the hosts of a scenario run. */
export interface HostedCode {
  readonly attach: (scenario: Scenario) => Scenario;
  /** What a worker needs to load the same code. */
  readonly bundle?: string;
}

/** What products add to a loader. Each member comes from one product at most. */
export interface LoaderParts {
  readonly extension?: FileExtension;
  /** Reads a scenario file that no flag changes, and loads its code. */
  readonly prepareScenario?: Loader['prepareTestcase'];
  /** Returns undefined unless it knows the kind of node that `--protocol` names. */
  readonly prepareNode?: (source: TestcaseText, path: string) => Testcase | undefined;
  /** For the player: returns undefined unless the testcase needs runs without faults before it can be built. */
  readonly buildMeasured?: (
    source: TestcaseText,
    seed: number | undefined,
    attach: HostedCode['attach'],
  ) => Scenario | undefined;
}

/** Its functions throw a `UserError` or a `ScenarioError`. */
export interface Loader extends LoaderParts {
  /** Loads all testcases in `paths`. The error lists the first mistake of each invalid file. */
  readonly loadTestcases: (
    paths: readonly string[],
    extensions?: readonly string[],
    flags?: Variation,
  ) => readonly Testcase[];
  readonly loadTestcase: (file: string, flags?: Variation) => Testcase;
  /**
   * Parses a testcase from its text, and loads the code it refers to, bundling it unless `source` already has a bundle.
   * @param inProcessProtocol a protocol to run instead of the file named in the text
   */
  readonly prepareTestcase: (source: TestcaseText, inProcessProtocol?: ProtocolProgram) => Testcase;
}

/** Without parts, it loads the store, own nodes and custom protocols. */
export function createLoader(parts: LoaderParts = {}): Loader {
  const { extension, prepareScenario = prepareOwnScenario } = parts;
  const prepareTestcase: Loader['prepareTestcase'] = (source, inProcessProtocol) =>
    prepareWithFlags(withNamedNode(source, extension), parts) ??
    (isScenarioFile(source.file)
      ? prepareScenario(source, inProcessProtocol)
      : createTestcase(source, readClassic(source.text, source.file)));
  const loadTestcase: Loader['loadTestcase'] = (file, flags = {}) => loadFile(prepareTestcase, file, flags);
  return {
    ...parts,
    loadTestcases: (paths, extensions = FOLDER_SCAN_EXTENSIONS, flags = {}) =>
      loadAll(findTestcases(paths, extensions), (file) => loadTestcase(file, flags)),
    loadTestcase,
    prepareTestcase,
  };
}

function prepareOwnScenario(source: TestcaseText, inProcessProtocol?: ProtocolProgram): Testcase {
  const parsed = readScenarioFile(source.text, source.file);
  return createTestcase(source, parsed, loadProtocol(parsed, source, inProcessProtocol));
}

/** Files that other commands read, and that may be mistaken for testcases. */
const OTHER_INPUTS = [
  { extensions: ['.log'], kind: 'log', command: 'grade --log' },
  { extensions: ['.csv', '.edn', '.jsonl', '.ndjson'], kind: 'history', command: 'check' },
  { extensions: ['.rec'], kind: 'flight record', command: 'replay' },
];

function loadFile(prepare: Loader['prepareTestcase'], file: string, flags: Variation): Testcase {
  try {
    return prepare({ file, text: readTestcaseText(file), ...getVariation(flags) });
  } catch (error) {
    // A classic testcase may have any extension, so the extension only counts once parsing has failed.
    const input = OTHER_INPUTS.find(({ extensions }) => extensions.includes(extname(file).toLowerCase()));
    if (input === undefined || !isUserError(error) || !existsSync(file)) throw error;
    const command = `${applicationCommand()} ${input.command} ${quotePath(file)}`;
    throw badInput(`${file}: not a testcase; if it is a ${input.kind}, use: ${command}`);
  }
}

/** Adds the flags that the field `ownNode` stands for. */
function withNamedNode(source: TestcaseText, extension: FileExtension | undefined): TestcaseText {
  const { file, text, protocol, set } = source;
  // Most files lack the field, and need not be parsed twice.
  const node =
    isScenarioFile(file) && text.includes('ownNode')
      ? parseScenario(text, file, extension).ownNode
      : undefined;
  if (node === undefined || (protocol ?? node.file) !== node.file) return source;
  return { ...source, protocol: node.file, set: node.set ? { ...node.set, ...set } : set };
}

function prepareWithFlags(
  source: TestcaseText,
  { extension, prepareNode }: LoaderParts,
): Testcase | undefined {
  const { file, protocol } = source;
  if (source.allowLostKeys && isScenarioFile(file))
    throw badUsage(
      `${file}: --allow-lost-keys is for classic testcases, *.conf; in a scenario, add expect: { acknowledged-writes: unchecked }`,
    );
  if (protocol === undefined)
    return isVaried(source) ? withLossRule(prepareVariedTestcase(source, extension)) : undefined;
  requireOwnNodeFits(source, protocol, extension);
  return withLossRule(prepareNode?.(source, protocol) ?? prepareOwnNodeTestcase(source, protocol));
}

/** Without `code`, the nodes run the built-in store. */
export function createTestcase(source: TestcaseText, parsed: ParsedTestcase, code?: HostedCode): Testcase {
  const { file } = source;
  const { attach = (scenario) => scenario, bundle }: Partial<HostedCode> = code ?? {};
  return {
    file,
    ...getVariation(source),
    name: testcaseName(file),
    kind: isScenarioFile(file) ? 'scenario' : 'classic',
    seed: parsed.seed ?? DEFAULT_SEED,
    build: (seed) => attach(parsed.build(seed)),
    source: bundle === undefined ? source : { ...source, program: bundle },
  };
}

/** Returns undefined unless the file names a custom protocol. */
export function loadProtocol(
  { protocol: file }: ParsedTestcase,
  source: TestcaseText,
  inProcess: ProtocolProgram | undefined,
): HostedCode | undefined {
  if (file === undefined) return undefined;
  const attachTo =
    (program: ProtocolProgram): HostedCode['attach'] =>
    (scenario) => ({ ...scenario, protocol: { file, program } });
  if (inProcess !== undefined) return { attach: attachTo(inProcess) };
  const bundle = source.program ?? bundleProtocol(source.file, file);
  return { attach: attachTo(loadProgram(bundle, file)), bundle };
}

/** A classic testcase may lose keys as it is written. With `--loss` or `--set`, the command line must allow that. */
function withLossRule(testcase: Testcase): Testcase {
  const { file, loss, set, allowLostKeys = false } = testcase;
  if (isScenarioFile(file) || !isVaried({ loss, set })) return testcase;
  return { ...testcase, build: (seed) => ({ ...testcase.build(seed), allowsLostKeys: allowLostKeys }) };
}
