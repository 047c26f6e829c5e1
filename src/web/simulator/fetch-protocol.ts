import { attempt } from '../../base/lib/attempt.ts';
import { readScenarioFile } from '../../runner/open/parse/scenario-file.ts';
import { readTestcase } from '../../runner/open/parse/testcase.ts';
import type { ProtocolProgram } from '../../sim/scenario/protocol-program.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { type Bundle, createProgram, parseProtocolName } from '../../systems/protocol/create-program.ts';
import type { RunRequest } from './simulator.ts';

/** The module that `orrery play` serves for a testcase with a custom protocol. */
interface ProtocolModule {
  readonly file: string;
  readonly bundle: Bundle;
}

/** Cache of the fetched programs, keyed by the module name that the testcase gives. */
const programs = new Map<string, ProtocolProgram>();

/**
 * Fetches and caches the testcase's custom protocol (user code that replaces the store), if it names one. The
 * worker calls this before simulating, because building the scenario is synchronous. A failed fetch is
 * ignored here; the run then reports the missing protocol.
 */
export async function fetchProtocol({ file, text }: RunRequest): Promise<void> {
  const protocolName = readProtocolName(text, file);
  if (protocolName === undefined || programs.has(protocolName)) return;
  const servedModule = await import(/* @vite-ignore */ `${location.origin}/protocol.js`).catch(
    () => undefined,
  );
  // The server provides a single protocol, which may belong to another testcase.
  if (servedModule?.file !== protocolName) return;
  const { bundle } = servedModule as ProtocolModule;
  programs.set(protocolName, {
    ...createProgram(bundle, parseProtocolName(protocolName).name, globalThis),
    locateError: () => '',
  });
}

/** Returns the scenario with its fetched protocol program attached, or unchanged if there is none. */
export function addProgram(scenario: Scenario): Scenario {
  const { protocol } = scenario;
  const program = protocol === undefined ? undefined : programs.get(protocol.file);
  return protocol === undefined || program === undefined
    ? scenario
    : { ...scenario, protocol: { ...protocol, program } };
}

function readProtocolName(text: string, file: string): string | undefined {
  // A syntax error is reported later, when the run starts.
  return attempt(() => readTestcase(text, file, readScenarioFile).protocol);
}
