/** Finds the hosts that store one key, without knowing how the store places its keys. */

import { groupBy } from '../../check/collections.ts';
import type { RecoveredRun } from '../../check/recovery/checkers.ts';
import type { Baseline } from '../../sim/scenario/baseline.ts';
import { listServerHosts } from '../../sim/scenario/scenario.ts';
import type { WatchedRun } from '../explain/trail/sighting.ts';
import { followValue } from '../explain/trail/trail.ts';

const FOLLOWED_KEYS = 6;

/**
 * A host that only passes a value on looks like a replica unless the replicas write files. So this follows keys
 * that nobody has read yet, and returns the one that was seen on the fewest hosts.
 */
export function findReplicas({ accesses, began }: RecoveredRun, watched: WatchedRun): Baseline['replicas'] {
  const servers = listServerHosts(watched.scenario);
  const load = accesses.filter(({ call }) => call.position < began.position);
  const writes = [...groupBy(load, ({ key }) => key).values()].flatMap(([first, second]) =>
    first?.kind === 'put' && first.outcome === 'ok' && first.value && second === undefined
      ? [{ key: first.key, value: first.value }]
      : [],
  );
  const keys = writes.slice(0, FOLLOWED_KEYS).map(({ key, value }) => {
    const trail = (followValue(watched, value) ?? []).filter(({ tick }) => tick < began.event.tick);
    const writers = servers.filter((host) =>
      trail.some((one) => one.kind === 'written' && one.host === host),
    );
    const receivers = servers.filter((host) => trail.some((one) => one.kind === 'sent' && one.to === host));
    return { key, hosts: writers.length > 1 ? writers : receivers };
  });
  return keys.filter(({ hosts }) => hosts.length > 1).sort((a, b) => a.hosts.length - b.hosts.length)[0];
}
