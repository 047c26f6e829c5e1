/** All that the tester hands to the parser of scenario files, and through it to the runner. */

import { formatCount } from '../../base/lib/words.ts';
import type { ExternalSystem } from '../../runner/external-system.ts';
import { nameHosts } from '../../runner/run/create-wording.ts';
import type { FileExtension, ScenarioFile } from '../../scenario/file/scenario-fields.ts';
import { hasAdapter, type Scenario } from '../../scenario/scenario.ts';
import { createServicesJudge } from '../judge/services-judge.ts';
import { listActions } from '../plan/actions.ts';
import type { Baseline } from '../plan/baseline.ts';
import { hasOwnClient } from '../plan/scenario.ts';
import { completeScenario, completeWorkload } from './expand/complete.ts';
import { planServicesWithReruns, planStartup } from './expand/services.ts';
import { countWorkloadHosts, listTargets } from './expand/workload-hosts.ts';
import { checkRecovery } from './file/check-recovery.ts';
import { checkServiceFields } from './file/check-services.ts';
import { findHostNames } from './file/service-fields.ts';
import { TESTER_FIELDS } from './file/tester-fields.ts';
import { SERVICES_FORMAT } from './format.ts';
import { migrateScenario } from './migrate.ts';

export const TESTER_EXTENSION: FileExtension = {
  extendSchema: (content) => ({ fields: TESTER_FIELDS, hostNames: findHostNames(content) }),
  prepare: (file) => (file.services === undefined ? file : withServices(file)),
  check(file, reportError) {
    checkServiceFields(file, reportError);
    checkRecovery(file, reportError);
  },
  migrate: migrateScenario,
  completeWorkload,
  build: buildWithBaseline,
};

export function buildWithBaseline(file: ScenarioFile, seed: number, measured?: Baseline): Scenario {
  return { ...completeScenario(file, seed, measured), ...(file.system && { system: SERVICES }) };
}

const MAX_NAMED_HOSTS = 10;

const formatMs = (ticks: number | string): string => `${ticks} ms`;

/** Services as a system, before their code is loaded. `../load.ts` adds the code. */
export const SERVICES: ExternalSystem = {
  name: 'services',
  format: { ...SERVICES_FORMAT, extension: TESTER_EXTENSION },
  createWording: (scenario) => ({
    ...nameHosts(scenario),
    isOfServices: true,
    // Services differ from each other, so their count alone says little.
    group(nodes) {
      return nodes.length > MAX_NAMED_HOSTS ? formatCount(nodes.length, 'host') : this.labels(nodes);
    },
    ...(hasOwnClient(scenario) && { ownClient: hasAdapter(scenario) ? 'the adapter' : 'the command' }),
    time: formatMs,
    duration: formatMs,
  }),
  createJudge: createServicesJudge,
  findNorm: ({ baseline }) => baseline?.norm,
};

/** The hosts come from `services` instead of from `cluster`. Those of a workload do not count, so that `all` and `random` leave them out. */
function withServices(file: ScenarioFile): ScenarioFile {
  const nodes = (findHostNames(file)?.length ?? 0) - countWorkloadHosts(file);
  const hosts = planServicesWithReruns(file);
  const endsWithClients = planStartup(file)?.endsWithClients === true;
  return {
    ...file,
    system: { name: SERVICES.name, hosts, actions: listActions(hosts), endsWithClients },
    targetServices: listTargets(file, file.workload ?? {}),
    cluster: { ...file.cluster, nodes },
  };
}
