/** Opens one run of a solution in gdb or lldb. The debugger starts the program confined, and without limits. */
import { spawnSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { quote } from '../../base/os/quote.ts';
import { badUsage } from '../../base/os/user-error.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { createEnvironment } from '../../systems/process/environment.ts';
import { tryFindProgram } from '../../systems/process/find-program.ts';
import { confineProgram, findConfinementObstacle } from './confinement.ts';
import { createScratchFolder } from './solution-process.ts';
import { formatConf } from './testcase-conf.ts';

interface Launch {
  /** The words that go before the program. There are none where they would confine nothing. */
  readonly wrapper: readonly string[];
  readonly program: string;
  readonly argument: string;
  readonly variables: readonly string[];
  /** Set for a hosted program, whose standard output is for Orrery. */
  readonly input: string | undefined;
}

/** @throws UserError if there is none */
export function findDebugger(): string {
  const path = tryFindProgram('gdb') ?? tryFindProgram('lldb');
  if (path === undefined) throw badUsage('--debug needs gdb or lldb; install one, so that it is in PATH');
  return path;
}

/**
 * Returns when the user quits the debugger.
 * @param commands what a hosted program gets from Orrery in this run
 */
export function runDebugger(program: string, scenario: Scenario, commands?: readonly string[]): void {
  const folder = createScratchFolder(formatConf(scenario));
  const input = commands && join(folder, 'commands');
  if (input !== undefined) writeFileSync(input, `${commands?.join('\n')}\n`);
  const environment = createEnvironment(0, { ORRERY_SEED: `${scenario.seed}` });
  const launch = {
    wrapper: findConfinementObstacle() === undefined ? confineProgram(program, folder) : [],
    program,
    argument: input === undefined ? 'testcase.conf' : folder,
    variables: Object.entries(environment).map((pair) => pair.join('=')),
    input,
  };
  const path = findDebugger();
  const words = basename(path) === 'gdb' ? formatForGdb(launch) : formatForLldb(launch);
  // Ctrl-C is meant for the debugger.
  process.on('SIGINT', () => {});
  spawnSync(path, words, { cwd: folder, stdio: 'inherit', env: { ...process.env, SHELL: '/bin/sh' } });
  rmSync(folder, { recursive: true, force: true });
}

function formatForGdb({ wrapper, program, argument, variables, input }: Launch): readonly string[] {
  const settings = [
    ...['set confirm off', 'unset environment', 'set confirm on'],
    ...variables.map((variable) => `set environment ${variable}`),
    ...(wrapper.length > 0 ? [`set exec-wrapper ${wrapper.map(quote).join(' ')}`] : []),
    `set args ${quote(argument)}${input === undefined ? '' : ` <${quote(input)} >/dev/null`}`,
  ];
  return ['-quiet', ...settings.flatMap((line) => ['-ex', line]), program];
}

/** lldb has no wrappers. It starts ours as its program, and sets the breakpoints once that has become the student's. */
function formatForLldb({ wrapper, program, argument, variables, input }: Launch): readonly string[] {
  const settings = [
    'inherit-env false',
    `env-vars ${variables.map((variable) => JSON.stringify(variable)).join(' ')}`,
    'process.stop-on-exec false',
    ...(input === undefined ? [] : [`input-path ${input}`, 'output-path /dev/null']),
  ];
  const options = settings.flatMap((setting) => ['-O', `settings set target.${setting}`]);
  return ['--source-quietly', ...options, '--', ...wrapper, program, argument];
}
