import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { formatScenario } from '../../src/runner/open/parse/format-scenario.ts';
import { parseScenario } from '../../src/runner/open/parse/scenario-file.ts';
import { buildScenario } from '../../src/scenario/build.ts';
import type { FileExtension } from '../../src/scenario/file/scenario-fields.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { filesUnder, repositoryRoot } from '../tidy/repository.ts';
import { assertSame } from './assert-same.ts';

/** A file states all of its settings, so it cannot say which ones the original has stated. */
export function readBack(scenario: Scenario, extension?: FileExtension): Scenario {
  const { statedSettings } = scenario;
  const read = buildScenario(
    parseScenario(formatScenario(scenario), 'written.yaml', extension),
    scenario.seed,
  );
  return { ...read, ...(statedSettings && { statedSettings }) };
}

export const SHELF = filesUnder('testcases').filter((path) => path.endsWith('.yaml'));

export function checkShelf(t: ExecutionContext, files: readonly string[], extension?: FileExtension): void {
  for (const file of files) {
    const parsed = parseScenario(readFileSync(join(repositoryRoot, file), 'utf8'), file, extension);
    // A written scenario lists its faults, and has no swarm whose limits a search could use.
    const { roundLimits: _, ...scenario } = buildScenario(parsed, parsed.seed);
    assertSame(t, readBack(scenario, extension), scenario, file);
    t.not(parsed.why, '', file);
    t.not(parsed.source, '', file);
    t.true(scenario.expectations.length > 0, file);
  }
}
