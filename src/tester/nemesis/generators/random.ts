/** The generators whose kinds of fault the seed draws, among those that are allowed. */

import { rotate } from '../../../base/lib/order.ts';
import { MAX_FAILOVER_TICKS } from '../../plan/rounds/failover.ts';
import type { Step, Target } from '../../plan/rounds/scripts.ts';
import { BRIEF, type FaultGenerator, fault, oneOf } from '../generator.ts';
import { allows, isDestructive } from '../nemesis.ts';

const TARGETS: readonly Target[] = ['one', 'minority', 'leader', 'leader', 'majority', 'all'];
const RESTARTS: readonly string[] = ['crash', 'kill'];
const OUTAGES: readonly string[] = [...RESTARTS, 'pause', 'partition'];

/** It may begin before the cluster has recovered. */
export const anyFault: FaultGenerator = ({ limits, random }) => {
  const kind = random.pick('kind', limits.kinds);
  const targets = TARGETS.filter((target) => allows(limits, { kind, target }));
  return [{ kind, target: random.pick('target', targets), rest: [0.1, 0.5, 2, 2, 2] }];
};

/** While one host has a long fault, two others get a short one in turn. That is mostly a restart, since others leave no trace. */
export const overlapFaults: FaultGenerator = ({ limits, random }) => {
  const kinds = limits.kinds.filter((kind) => !isDestructive({ kind }));
  const members = limits.groups.flatMap((group) => group.members);
  const hosts =
    members.length > 1 && kinds.length > 0 ? random.shuffle('overlap/hosts', members).slice(0, 3) : [];
  return hosts.map((target, index): Step => {
    const likely = kinds.filter((kind) => index > 0 && RESTARTS.includes(kind));
    const kind = random.pick(`overlap/${index}`, [...kinds, ...likely, ...likely, ...likely]);
    const step = { kind, target, isWide: true } as const;
    return index === 0
      ? { ...step, failovers: 4.5 }
      : { ...step, failovers: 0.3, rest: index - 0.5, overlaps: true };
  });
};

/** It outlasts most retries, leases and timeouts. */
export const longOutage: FaultGenerator = (plan) => {
  const kinds = plan.limits.kinds.filter((kind) => OUTAGES.includes(kind));
  const more = { minTicks: MAX_FAILOVER_TICKS, isSlow: true } as const;
  return kinds.length === 0 ? [] : oneOf(fault(plan.random.pick('kind', kinds), 'each', 1, more))(plan);
};

/** A host carries out the request of a peer, whose connection then breaks before the reply. Of two hosts, one is a follower. */
export const loseReply: FaultGenerator = (plan) => {
  const kind = plan.limits.kinds.includes('loss') ? 'loss' : 'partition';
  // It waits for its reply, and so could fall into the rest around a damaged disk.
  if (plan.limits.kinds.some((other) => isDestructive({ kind: other }))) return [];
  const hosts = rotate(plan.limits.groups, plan.attempt).flatMap(({ members }) =>
    rotate(members, plan.attempt),
  );
  return hosts
    .slice(0, 2)
    .flatMap((host) => fault(kind, host, 0.5, { form: 'lost-reply', isWide: true, rest: BRIEF })(plan));
};
