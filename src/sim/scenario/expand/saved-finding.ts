import type { ScenarioFile } from '../file/scenario-fields.ts';

/** A saved finding states all of these, which nobody does by hand. It keeps the defaults of its release. */
const FIELDS_OF_FINDING = ['profile', 'workload.retries', 'workload.singleWriter', 'workload.target'];

export function isSavedFinding({ swarm, fieldsInFile }: ScenarioFile): boolean {
  return swarm === undefined && FIELDS_OF_FINDING.every((field) => fieldsInFile.includes(field));
}
