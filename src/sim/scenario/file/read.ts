import { buildScenario } from '../build.ts';
import type { ParsedTestcase } from '../read.ts';
import { getProgramKey } from '../services.ts';
import { parseScenario } from './parse.ts';
import { planServices } from './service-fields.ts';

/**
 * Parses a YAML or JSON scenario file. The result lists the programs that the caller must load, and builds a
 * scenario for any seed.
 * @throws ScenarioError if the file is invalid
 */
export function readScenarioFile(text: string, fileName: string): ParsedTestcase {
  const scenarioFile = parseScenario(text, fileName);
  const { seed, protocol } = scenarioFile;
  // Services that run the same program share one entry.
  const serviceByProgram = new Map(
    planServices(scenarioFile).flatMap(({ process }) => (process ? [[getProgramKey(process), process]] : [])),
  );
  return {
    ...(serviceByProgram.size === 0 ? {} : { services: [...serviceByProgram.values()] }),
    // A string is the path of a custom protocol's module, and an object describes an external program.
    ...(typeof protocol === 'string' ? { protocol } : {}),
    ...(typeof protocol === 'object' ? { command: protocol.command } : {}),
    seed,
    build: (runSeed = seed) => buildScenario(scenarioFile, runSeed),
  };
}
