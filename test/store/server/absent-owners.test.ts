import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { AbsentOwners } from '../../../src/store/server/absent-owners.ts';

test('each absence of an owner is reported once', (t) => {
  const longAway = new AbsentOwners();
  const [short, long] = [nodeId(1), nodeId(2)];
  const looks = [[short, long], [long], [long, short], [], [long], [long]];
  t.deepEqual(
    looks.map((away) => longAway.update(away)),
    [[], [long], [], [], [], [long]],
  );
});
