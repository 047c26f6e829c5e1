/** What an operator does to the hosts of a service, such as a compaction, an upgrade or a change of members. */

import { majorityOf } from '../../base/lib/numbers.ts';
import { isStandby } from '../../scenario/processes.ts';
import type { ActionPlan, ServiceHost } from './services.ts';

/** The actions with these names change the members. */
export const JOIN = 'join';
export const LEAVE = 'leave';

export interface NamedAction {
  readonly name: string;
  /** The hosts that can get it. */
  readonly hosts: readonly number[];
  /** Whether it starts or stops servers, and so takes one host at a time. */
  readonly isSerial: boolean;
}

export function isSerialAction(name: string, { stopped }: ActionPlan): boolean {
  return name === JOIN || name === LEAVE || stopped !== undefined;
}

export function findAction(host: ServiceHost | undefined, name: string): ActionPlan | undefined {
  const { actions = {} } = host?.process ?? {};
  return Object.hasOwn(actions, name) ? actions[name] : undefined;
}

/** Services that have an action of the same name share it. */
export function listActions(hosts: readonly ServiceHost[]): readonly NamedAction[] {
  const names = new Set(hosts.flatMap(({ process }) => Object.keys(process?.actions ?? {})));
  return [...names].map((name) => {
    const own = hosts.filter(
      (host) => findAction(host, name) && (name !== JOIN || isStandby(hosts, host.number)),
    );
    const isSerial = own.some((host) => isSerialAction(name, findAction(host, name) ?? {}));
    return { name, hosts: own.map(({ number }) => number), isSerial };
  });
}

/** Of the hosts that can leave, a majority of their first number stays. */
export function countMinMembers(hosts: readonly ServiceHost[]): number {
  return majorityOf(hosts.filter((host) => findAction(host, LEAVE) && !isStandby(hosts, host.number)).length);
}

export function listCommands({ stopped, run, ready }: ActionPlan): readonly string[] {
  return [stopped, run, ready].filter((step) => typeof step === 'string');
}

/** Returns those of the hosts that belong to the cluster from its start. */
export function listMembers(plans: readonly ServiceHost[], hosts: readonly number[]): readonly number[] {
  return hosts.filter((host) => !isStandby(plans, host));
}
