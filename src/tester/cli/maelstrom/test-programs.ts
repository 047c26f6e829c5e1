import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { Document } from 'yaml';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { makeFolder } from '../../../base/os/make-folder.ts';
import { parseInteger } from '../../../base/os/parse-number.ts';
import { out } from '../../../cli/output.ts';
import { parseSeed } from '../../../cli/parse-number.ts';
import { stringifyYaml } from '../../../runner/open/parse/format-scenario.ts';
import { formatRunCommand } from '../../../runner/open/run-command.ts';
import { testcaseName } from '../../../runner/open/testcase-name.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { loadTestcase } from '../../load.ts';
import { runScenarios } from '../run/run-scenarios.ts';
import { createScenarioFile, type MaelstromOptions } from './scenario-file.ts';

export interface MaelstromCommandOptions extends Omit<MaelstromOptions, 'program'> {
  readonly logStderr: boolean;
  readonly testCount: string;
  readonly seed: string;
  readonly out: string;
  readonly logNetSend: boolean;
  readonly logNetRecv: boolean;
  readonly color: boolean | undefined;
}

const MAX_TEST_COUNT = 1_000_000;

/**
 * Implements `maelstrom test`. Saves the test as a scenario file, so that `explain` and `shrink` can use it,
 * then runs it with consecutive seeds and stops at the first that does not pass.
 */
export async function runMaelstromTests(options: MaelstromCommandOptions): Promise<ExitStatus> {
  const firstSeed = parseSeed(options.seed);
  const testCount = parseInteger(options.testCount, '--test-count', 1, MAX_TEST_COUNT);
  const file = join(options.out, 'maelstrom', `${options.workload}.yaml`);
  const program = formatProgramPath(dirname(file), options.bin);
  const text = stringifyYaml(new Document(createScenarioFile({ ...options, program })));
  makeFolder(dirname(file));
  writeFileSync(file, text);
  for (let seed = firstSeed; seed < firstSeed + testCount; seed += 1) {
    const trace = options.logNetSend || options.logNetRecv;
    const status = await runScenarios([loadTestcase(file)], {
      seed,
      outFolder: options.out,
      trace,
      color: options.color,
    });
    if (options.logStderr) printLogs(join(options.out, testcaseName(file), `${seed}`, 'node-logs'));
    if (status === EXIT.ok) continue;
    out.line(`  explain ${formatRunCommand(file, seed, 'explain')}`);
    out.line(`  shrink  ${formatRunCommand(file, seed, 'shrink')}`);
    return status;
  }
  return EXIT.ok;
}

/** Prints what each node wrote to stderr. */
function printLogs(folder: string): void {
  if (!existsSync(folder)) return;
  for (const name of readdirSync(folder).sort())
    for (const line of readFileSync(join(folder, name), 'utf8').split('\n').filter(Boolean))
      out.line(`  ${basename(name, '.log')}  ${sanitize(line)}`);
}

/** Returns the path relative to `folder`. The leading dot prevents a lookup in PATH, as in Maelstrom. */
function formatProgramPath(folder: string, program: string): string {
  const path = relative(resolve(folder), resolve(program));
  return path.startsWith('.') ? path : `./${path}`;
}
