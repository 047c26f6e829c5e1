import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { must } from '../../../src/base/lib/assert.ts';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import { filesUnder, repositoryRoot } from '../../tidy/repository.ts';
import type { Hunt } from './hunt-plan.ts';

/**
 * The hunt whose scenarios are files, in a folder of its name: seeds take them in turn, and draw what each leaves open,
 * such as when packets arrive.
 */
export function readHunt(name: string): Hunt {
  const files = filesUnder(`test/mutants/scenarios/${name.replaceAll(' ', '-')}`).map((path) =>
    readScenarioFile(readFileSync(join(repositoryRoot, path), 'utf8'), path),
  );
  return {
    name,
    build: (seed) => must(files[(seed - 1) % files.length], `a scenario of ${name}`).build(seed),
  };
}

/** The hunt that is a file of `testcases/swarm`. */
export function readSwarmHunt(name: string): Hunt {
  return readTestcaseHunt('swarm', name);
}

export function readTestcaseHunt(folder: string, name: string): Hunt {
  const path = `testcases/${folder}/${name}.yaml`;
  const file = readScenarioFile(readFileSync(join(repositoryRoot, path), 'utf8'), path);
  return { name: `${folder} ${name}`, build: (seed) => file.build(seed) };
}
