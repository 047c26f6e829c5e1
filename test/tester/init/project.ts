import type { ExecutionContext } from 'ava';
import { parse } from 'yaml';
import { readTestcase } from '../../../src/runner/open/parse/testcase.ts';
import { type DraftedScenario, draftScenario } from '../../../src/tester/init/entry.ts';
import { readScenarioFile } from '../../../src/tester/scenario/read.ts';
import { type Files, writeProject } from '../../cli/project.ts';

type Services = Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>>;

/** Drafts the scenario of a project, and throws if it is not valid. */
export function draft(t: ExecutionContext, files: Files): DraftedScenario & { readonly services: Services } {
  const drafted = draftScenario(writeProject(t, files));
  readTestcase(drafted.text, 'orrery.yaml', readScenarioFile).build(1);
  return { ...drafted, services: (parse(drafted.text) as { readonly services: Services }).services };
}

/** A package.json with these scripts, whose dependencies are installed. */
export function nodeProject(
  scripts: Readonly<Record<string, string>>,
  ...packages: readonly string[]
): Files {
  return {
    'package.json': { scripts, dependencies: Object.fromEntries(packages.map((name) => [name, '*'])) },
    ...Object.fromEntries(packages.map((name) => [`node_modules/${name}/package.json`, {}])),
  };
}
