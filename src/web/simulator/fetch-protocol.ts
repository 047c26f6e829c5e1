import { attempt } from '../../base/lib/attempt.ts';
import { readScenarioFile } from '../../runner/open/parse/scenario-file.ts';
import { readTestcase } from '../../runner/open/parse/testcase.ts';
import type { NodeSettings } from '../../sim/scenario/protocol-program.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { type Bundle, createProgram, parseProtocolName } from '../../systems/protocol/create-program.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
import type { RunRequest } from './simulator.ts';

/** The module that `orrery play` serves for a testcase with a custom protocol, or for an own node. */
type ProtocolModule = { readonly file: string } & (
  | { readonly bundle: Bundle; readonly settings: NodeSettings }
  | { readonly problem: string }
);

/** Cache of the fetched modules, keyed by the name that the testcase or the link gives. */
const modules = new Map<string, ProtocolModule>();

/**
 * Fetches and caches the testcase's custom protocol (user code that replaces the store), if it names one. The
 * worker calls this before simulating, because building the scenario is synchronous. A failed fetch is
 * ignored here; the run then reports the missing protocol.
 */
export async function fetchProtocol({ file, text, protocol }: RunRequest): Promise<void> {
  const protocolName = protocol ?? readProtocolName(text, file);
  if (protocolName === undefined || modules.has(protocolName)) return;
  const servedModule = await import(/* @vite-ignore */ `${location.origin}/protocol.js`).catch(
    () => undefined,
  );
  // The server provides a single protocol, which may belong to another testcase.
  if (servedModule?.file === protocolName) modules.set(protocolName, servedModule);
}

/**
 * Returns the scenario with its fetched program attached. Without that, a scenario that needs one fails to run.
 * @throws CustomProtocolError with the error that the server has found in the code
 */
export function addProgram(scenario: Scenario, ownNodeFile?: string): Scenario {
  const protocol = scenario.protocol ?? (ownNodeFile === undefined ? undefined : { file: ownNodeFile });
  if (protocol === undefined) return scenario;
  const served = modules.get(protocol.file);
  if (served === undefined) return { ...scenario, protocol };
  if ('problem' in served) throw new CustomProtocolError(served.problem);
  const program = {
    ...createProgram(served.bundle, parseProtocolName(protocol.file).name, globalThis),
    locateError: () => '',
  };
  const ownNode = scenario.protocol === undefined && { ownNode: { settings: served.settings } };
  return { ...scenario, protocol: { ...protocol, program, ...ownNode } };
}

function readProtocolName(text: string, file: string): string | undefined {
  // A syntax error is reported later, when the run starts.
  return attempt(() => readTestcase(text, file, readScenarioFile).protocol);
}
