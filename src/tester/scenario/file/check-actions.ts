/** Checks the actions and the states of services against the rest of a scenario file. */

import { joinWithOr } from '../../../base/lib/words.ts';
import type { Refusal } from '../../../scenario/check/fault-refusals.ts';
import type { ReportError } from '../../../scenario/fields/with-check.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import { isSerialAction, JOIN, listActions, listCommands } from '../../plan/actions.ts';
import type { ActionPlan } from '../../plan/services.ts';
import { testsCluster } from '../expand/baseline.ts';
import { planServices } from '../expand/services.ts';

const NO_COMMAND = 'a command cannot run on the host of a service with a file';

export function checkActions(file: ScenarioFile, reportError: ReportError): void {
  for (const [service, fields] of Object.entries(file.services ?? {})) {
    if ('use' in fields) continue;
    const { actions = {}, standby = 0, hosts } = fields;
    const path = ['services', service];
    if (standby >= hosts) reportError([...path, 'standby'], 'no host would start', `at most ${hosts - 1}`);
    if (standby > 0 !== JOIN in actions)
      reportError(
        [...path, standby > 0 ? 'standby' : 'actions'],
        'the action join adds a standby host',
        'standby together with actions: { join: … }',
      );
    if (fields.state !== undefined && !(testsCluster(file) && file.baseline !== false))
      reportError(
        [...path, 'state'],
        'only the test of a cluster with a baseline compares states',
        'state with rounds or recovery, and without baseline: false',
      );
    else if (fields.state !== undefined && !('command' in fields))
      reportError([...path, 'state'], NO_COMMAND, 'a service with a command, such as node FILE');
    for (const [name, plan] of Object.entries<ActionPlan>(actions)) {
      const refusal = findActionRefusal(file, name, plan, 'command' in fields);
      if (refusal !== undefined) reportError([...path, 'actions', name], refusal.problem, refusal.allowed);
    }
  }
  const names = listActions(planServices(file)).map(({ name }) => name);
  for (const name of file.swarm?.actions ?? [])
    if (!names.includes(name))
      reportError(
        ['swarm', 'actions'],
        `no service has the action ${name}`,
        joinWithOr(names) || 'actions in a service',
      );
}

function findActionRefusal(
  file: ScenarioFile,
  name: string,
  plan: ActionPlan,
  hasCommand: boolean,
): Refusal | undefined {
  if (!testsCluster(file))
    return { problem: 'only the test of a cluster has actions', allowed: 'actions with rounds or recovery' };
  if (!hasCommand && listCommands(plan).length > 0)
    return {
      problem: NO_COMMAND,
      allowed: 'call, stopped: true, or a service with a command',
    };
  if (plan.call !== undefined && file.workload?.adapter === undefined)
    return {
      problem: 'call names a function of the adapter',
      allowed: 'a workload with adapter, or a command',
    };
  if (isSerialAction(name, plan)) return undefined;
  if ((plan.ready ?? plan.careful) !== undefined)
    return {
      problem: 'ready and careful are for an action that stops its host',
      allowed: 'them together with stopped',
    };
  return (plan.run ?? plan.call) === undefined
    ? { problem: 'this action does nothing', allowed: 'run, call or stopped' }
    : undefined;
}
