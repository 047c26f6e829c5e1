/** All that the tester hands to the parser of scenario files, and through it to the runner. */

import { formatCount } from '../../base/lib/words.ts';
import { checkWatchOrder } from '../../check/recovery/watch-order.ts';
import { nameHosts } from '../../runner/run/create-wording.ts';
import { listCaveats } from '../../runner/run/list-caveats.ts';
import { KEYS_PER_HOST } from '../../runner/run/recovery/covering-writes.ts';
import { listAccesses } from '../../runner/run/recovery/judge-recovery.ts';
import type { FileExtension } from '../../scenario/extension.ts';
import { SwarmRandom } from '../../scenario/faults/draw/swarm-random.ts';
import type { ScenarioFile } from '../../scenario/file/scenario-fields.ts';
import type { ExternalSystem } from '../../scenario/scenario.ts';
import { hasAdapter, hasOwnClient, listServerHosts } from '../../scenario/scenario.ts';
import { withRounds } from '../nemesis/plan/expand.ts';
import { completeScenario, completeWorkload } from './expand/complete.ts';
import { planServicesWithReruns, planStartup } from './expand/services.ts';
import { countWorkloadHosts, listTargets } from './expand/workload-hosts.ts';
import { checkRecovery } from './file/check-recovery.ts';
import { checkServiceFields } from './file/check-services.ts';
import { findHostNames } from './file/service-fields.ts';
import { TESTER_FIELDS } from './file/tester-fields.ts';
import { migrateScenario } from './migrate.ts';
import { listSettingRemarks } from './setting-remarks.ts';
import { drawServiceFaults } from './swarm/service-swarm.ts';

export const TESTER_EXTENSION: FileExtension = {
  getFields: () => TESTER_FIELDS,
  findHostNames,
  prepare: (file) => withRounds(file.services === undefined ? file : withServices(file)),
  check(file, reportError) {
    checkServiceFields(file, reportError);
    checkRecovery(file, reportError);
  },
  migrate: migrateScenario,
  planHosts: planServicesWithReruns,
  listTargets: (file) => listTargets(file, file.workload ?? {}),
  planStartup,
  completeWorkload,
  drawFaults(file, seed, baseline) {
    const { expandRounds, services, swarm, faults } = file;
    if (expandRounds !== undefined) return expandRounds(file, seed, baseline);
    if (services === undefined || swarm === undefined) return undefined;
    return { ...file, faults: [...faults, ...drawServiceFaults(file, swarm, new SwarmRandom(seed))] };
  },
  completeScenario,
};

const MAX_NAMED_HOSTS = 10;

const formatMs = (ticks: number | string): string => `${ticks} ms`;

/** Services as a system, before their code is loaded. `../load.ts` adds the members that run it. */
export const SERVICES: ExternalSystem = {
  name: 'services',
  extension: TESTER_EXTENSION,
  listRemarks: listSettingRemarks,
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
  countCoveringKeys: (scenario) => KEYS_PER_HOST * listServerHosts(scenario).length,
  checkers: { watches: ({ trace, scenario }) => checkWatchOrder(trace, listAccesses(trace, scenario)) },
  // Their assertions are checked if they have any, or if nothing else would judge the run.
  listCheckers: ({ system }, { passedAssertions, failedAssertions }, isJudged) =>
    system?.code?.hasAlways || passedAssertions.size + failedAssertions.length > 0 || !isJudged
      ? ['always']
      : [],
  listCaveats,
};

/** The hosts come from `services` instead of from `cluster`. Those of a workload do not count, so that `all` and `random` leave them out. */
function withServices(file: ScenarioFile): ScenarioFile {
  const workloadHostCount = countWorkloadHosts(file);
  const nodes = (findHostNames(file)?.length ?? 0) - workloadHostCount;
  return { ...file, system: SERVICES, cluster: { ...file.cluster, nodes }, workloadHostCount };
}
