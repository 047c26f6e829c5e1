import type { Bundle } from '../../hosted/protocol/create-program.ts';
import { createProgram, parseProtocolName } from '../../hosted/protocol/create-program.ts';
import { readScenarioFile } from '../../scenario/file/read.ts';
import type { ProtocolProgram } from '../../scenario/protocol-program.ts';
import { readTestcase } from '../../scenario/read.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { RunRequest } from './simulator.ts';

/** The module that `orrery play` serves for a testcase with a custom protocol. */
interface ProtocolModule {
  readonly file: string;
  readonly bundle: Bundle;
}

/** The fetched programs, by the name of their module in the testcase. */
const programs = new Map<string, ProtocolProgram>();

/** Fetches the custom protocol of a testcase, if it has one. If it cannot be fetched, the run reports that it is missing. */
export async function fetchProtocol({ file, text }: RunRequest): Promise<void> {
  const protocolName = parseProtocol(text, file);
  if (protocolName === undefined || programs.has(protocolName)) return;
  const served = await import(/* @vite-ignore */ `${location.origin}/protocol.js`).catch(() => undefined);
  if (served?.file !== protocolName) return;
  const { bundle } = served as ProtocolModule;
  programs.set(protocolName, {
    ...createProgram(bundle, parseProtocolName(protocolName).name, globalThis),
    locateError: () => '',
  });
}

/** Adds the program of the custom protocol to a scenario, if it was fetched. */
export function addProgram(scenario: Scenario): Scenario {
  const { protocol } = scenario;
  const program = protocol === undefined ? undefined : programs.get(protocol.file);
  return protocol === undefined || program === undefined
    ? scenario
    : { ...scenario, protocol: { ...protocol, program } };
}

function parseProtocol(text: string, file: string): string | undefined {
  try {
    return readTestcase(text, file, readScenarioFile).protocol;
  } catch {
    // The run reports errors in the testcase.
    return undefined;
  }
}
