/** What the tester adds to scenario files: its fields, the hosts that they list, and rounds of faults. */

import type { WorkloadPlan } from '../sim/workloads/workload-plan.ts';
import type { Baseline } from './baseline.ts';
import type { ReportError } from './fields/with-check.ts';
import type { ExtensionFields, ScenarioFile } from './file/scenario-fields.ts';
import type { HostPlan, Scenario } from './scenario.ts';
import type { StartupPlan } from './services.ts';

/** It is handed to the parser, and the parsed file keeps it. */
export interface FileExtension {
  readonly getFields: () => ExtensionFields;
  /** Reads the names from content that is not validated yet, because the schema needs them. */
  readonly findHostNames: (content: unknown) => readonly string[] | undefined;
  /** Called once each field is valid. */
  readonly prepare: (file: ScenarioFile) => ScenarioFile;
  readonly check: (file: ScenarioFile, reportError: ReportError) => void;
  /** Called last. States what the release that saved the file has left unsaid. */
  readonly migrate: (file: ScenarioFile) => ScenarioFile;
  /** Returns no hosts unless the file has a `system`. */
  readonly planHosts: (file: ScenarioFile) => readonly HostPlan[];
  /** Returns the names of the services that a workload goes to. */
  readonly listTargets: (file: ScenarioFile) => readonly string[];
  readonly planStartup: (file: ScenarioFile) => StartupPlan | undefined;
  readonly completeWorkload: (plan: WorkloadPlan, file: ScenarioFile) => WorkloadPlan;
  /** Returns the file with the faults of its swarm, or undefined if the usual ones apply. */
  readonly drawFaults: (file: ScenarioFile, seed: number, baseline: Baseline) => ScenarioFile | undefined;
  /** @param files as the user has written it, and with what its swarm has drawn */
  readonly completeScenario: (
    scenario: Scenario,
    files: { readonly written: ScenarioFile; readonly drawn: ScenarioFile },
    measured: Baseline | undefined,
  ) => Scenario;
}

declare module './file/scenario-fields.ts' {
  interface ExtensionSections {
    readonly extension?: FileExtension | undefined;
  }
}

declare module './scenario.ts' {
  interface ExternalSystem {
    /** Reads its scenario again, once that has been written as a file. */
    readonly extension: FileExtension;
    /** Returns the remarks that each reading of a file adds. */
    readonly listRemarks: (scenario: Scenario) => readonly string[];
  }
}
