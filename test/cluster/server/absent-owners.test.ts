import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { AbsentOwners, formatMissingOwners } from '../../../src/cluster/server/absent-owners.ts';
import { epochOf } from '../../store/node/ownership/epochs.ts';
import { createHeadroom, report } from '../../store/node/ownership/reports.ts';

test('each absence of an owner is reported once', (t) => {
  const longAway = new AbsentOwners();
  const [short, long] = [nodeId(1), nodeId(2)];
  const looks = [[short, long], [long], [long, short], [], [long], [long]];
  t.deepEqual(
    looks.map((away) => longAway.update(away)),
    [[], [long], [], [], [], [long]],
  );
});

/** Returns the advice at node 2. */
function advise(
  unreachable: readonly number[],
  relearning: readonly number[],
  ids = [1, 2, 3],
): string | undefined {
  const epoch = epochOf(1, ids);
  const findReport = (node: number) => ({ ...report(1), isRelearning: relearning.includes(node) });
  return formatMissingOwners({
    unreadyReason: undefined,
    unreachableOwners: unreachable.map(nodeId),
    address: 'host2',
    replicationFactor: 3,
    runtime: { epoch },
    core: { epoch, findReport, headroom: createHeadroom({}) },
    addressOf: (node) => `host${node}`,
  });
}

test('owners that cannot relearn their records are named, and are forced out at an intact owner', (t) => {
  t.is(advise([], [2]), undefined);
  t.regex(advise([3], []) ?? '', /: orrery store remove-node 3 --dead --at host2$/);
  t.regex(
    advise([3], [2]) ?? '',
    /lost records .*: node 2 \(host2\); missing owners: node 3 .* stop node 2 .* 3 --dead --force --at host1 & .* 2 --dead --force --at host1$/,
  );
  t.regex(
    advise([3], [2], [1, 2, 3, 4, 5]) ?? '',
    /has: orrery store remove-node 3 --dead --force --at host1$/,
  );
  t.regex(advise([], [1, 2]) ?? '', /cannot help each other.* 2 --dead --force --at host3$/);
  t.regex(advise([3], [1, 2]) ?? '', /restore that or a backup/);
});
