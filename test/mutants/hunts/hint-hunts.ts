import { key } from '../../../src/base/model/ids.ts';
import { ticks } from '../../../src/base/model/time.ts';
import { buildScenario, type Hunt, holds, huntDice, NO_REMOVALS, share } from './hunt-plan.ts';
import { toActions } from './requests.ts';

const HOSTS = 6;
const WRITES = 60;

/**
 * One or two hosts miss all writes, the nodes that keep their hints crash, and anti-entropy is off, so only hints can
 * repair them. Writes begin when all nodes suspect the absent ones, which takes up to 160 ticks here: a hint that is
 * sent to another absent host is lost and not repeated.
 */
export const HINTS_ONLY: Hunt = {
  name: 'kept for the absent',
  build: (seed) => {
    const dice = huntDice(seed, 'keepers');
    const absent = dice.pick([[6], [5, 6]] as const);
    const present = HOSTS - absent.length;
    const away = { kind: 'numbers', numbers: absent } as const;
    const keepers = {
      kind: 'numbers',
      numbers: Array.from({ length: present }, (_, index) => index + 1),
    } as const;
    const requests = Array.from({ length: WRITES }, (_, nth) => {
      const operation = { kind: 'put', key: key(`h${dice.below(12)}`), value: `v${nth}` } as const;
      return { at: 500 + 4 * nth, by: 1 + dice.below(present), operation };
    });
    const loss = { kind: 'loss', links: { to: [...absent] }, ratio: share(1, 3) } as const;
    return buildScenario(seed, {
      title: 'hints repair a host that was down, and never count towards a quorum',
      hosts: HOSTS,
      settings: { ...NO_REMOVALS, antiEntropyIntervalTicks: ticks(0), suspectAfterTicks: ticks(100) },
      latency: { kind: 'uniform', min: 1, max: 20 },
      workload: undefined,
      actions: [
        { kind: 'crash', at: 300, hosts: away },
        ...toActions(requests),
        { kind: 'crash', at: 1000, hosts: keepers },
        { kind: 'restart', at: 1010, hosts: keepers, disk: { kind: 'kept' } },
        { kind: 'install-fault', at: 1050, fault: 1, linkFault: loss },
        { kind: 'restart', at: 1100, hosts: away, disk: { kind: 'kept' } },
      ],
      heal: 1600,
      convergeTicks: 1000,
      claims: holds('acknowledged-writes', 'convergence', 'exact-replicas'),
    });
  },
};
