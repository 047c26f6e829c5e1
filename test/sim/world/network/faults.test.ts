import test from 'ava';
import { InvariantError } from '../../../../src/base/lib/assert.ts';
import { tick } from '../../../../src/base/model/time.ts';
import type { LinkFault } from '../../../../src/sim/acts/link-fault.ts';
import { Network } from '../../../../src/sim/world/network/network.ts';
import { RandomStreams } from '../../../../src/sim/world/random-streams.ts';
import { ratio } from '../../../base/lib/make-ratio.ts';
import type { Sending } from './experiment.ts';
import { createStream, EVERY_LINK, HOSTS, ONE_TICK, selectFates, simulateNetwork } from './experiment.ts';
import { createMessage, type Fate, FateRecorder } from './wire.ts';

const HALF = ratio(1, 2);
const ALWAYS = ratio(1, 1);
const onlyFault = (linkFault: LinkFault, until?: number) => [
  { fault: 0, linkFault, ...(until === undefined ? {} : { until }) },
];
const reasons = (fates: readonly Fate[]) => fates.map((fate) => ('reason' in fate ? fate.reason : 'arrived'));
const arrivals = (fates: readonly Fate[]) => fates.flatMap((fate) => ('at' in fate ? [fate.at] : []));

/** One packet on each link between different hosts, all in tick 0. The label is 10 · from + to. */
const ALL_LINKS: readonly Sending[] = Array.from({ length: HOSTS * HOSTS }, (_, n) => {
  const from = Math.floor(n / HOSTS) + 1;
  const to = (n % HOSTS) + 1;
  return { at: 0, from, to, label: from * 10 + to };
}).filter(({ from, to }) => from !== to);

function cut(linkFault: LinkFault): readonly number[] {
  const fates = simulateNetwork({ seed: 1, faults: onlyFault(linkFault), sendings: ALL_LINKS });
  return fates.filter((fate) => 'reason' in fate && fate.reason === 'partition').map(({ label }) => label);
}

test('a partition cuts links between its groups in both directions, and no others', (t) => {
  t.deepEqual(cut({ kind: 'partition', groups: [[1, 3], [4]], oneWay: false }), [14, 34, 41, 43]);
});

test('a one-way partition cuts only links from earlier groups to later ones', (t) => {
  t.deepEqual(cut({ kind: 'partition', groups: [[4], [1, 3], [5]], oneWay: true }), [15, 35, 41, 43, 45]);
});

test('a partition with fewer than two groups cuts nothing', (t) => {
  t.deepEqual(cut({ kind: 'partition', groups: [[1, 2, 3]], oneWay: false }), []);
  t.deepEqual(cut({ kind: 'partition', groups: [], oneWay: false }), []);
});

test('a fault affects only the links that it names', (t) => {
  const lost = (links: LinkFault & { readonly kind: 'loss' }) =>
    simulateNetwork({ seed: 1, faults: onlyFault(links), sendings: ALL_LINKS })
      .filter((fate) => 'reason' in fate)
      .map(({ label }) => label);
  t.deepEqual(lost({ kind: 'loss', links: { from: [2], to: [1, 5] }, ratio: ALWAYS }), [21, 25]);
  t.deepEqual(lost({ kind: 'loss', links: { to: [3] }, ratio: ALWAYS }), [13, 23, 43, 53]);
  t.deepEqual(lost({ kind: 'loss', links: { from: [] }, ratio: ALWAYS }), []);
  t.is(lost({ kind: 'loss', links: EVERY_LINK, ratio: ALWAYS }).length, ALL_LINKS.length);
});

test('a loss fault drops its share of packets; a corrupt fault damages its share, which still arrives', (t) => {
  const lossy = simulateNetwork({
    seed: 5,
    faults: onlyFault({ kind: 'loss', links: EVERY_LINK, ratio: HALF }),
    sendings: createStream(2_000),
  });
  const lost = reasons(lossy).filter((reason) => reason === 'loss').length;
  t.true(lost > 900 && lost < 1_100, `${lost} of 2000 lost`);
  const noisy = simulateNetwork({
    seed: 5,
    faults: onlyFault({ kind: 'corrupt', links: EVERY_LINK, ratio: HALF }),
    sendings: createStream(2_000),
  });
  t.is(arrivals(noisy).length, 2_000);
  const damaged = noisy.filter((fate) => 'at' in fate && fate.corrupt).length;
  t.true(damaged > 900 && damaged < 1_100, `${damaged} of 2000 damaged`);
});

test('a duplicated packet arrives twice, each copy with its own latency', (t) => {
  const fates = simulateNetwork({
    seed: 2,
    latency: { kind: 'uniform', min: 1, max: 100 },
    faults: onlyFault({ kind: 'duplicate', links: EVERY_LINK, ratio: ALWAYS }),
    sendings: createStream(50),
  });
  const pairs = Array.from({ length: 50 }, (_, label) => arrivals(selectFates(label, fates)));
  t.true(pairs.every((pair) => pair.length === 2));
  t.true(pairs.filter(([one, other]) => one !== other).length > 40);
});

test('the duplicate of a corrupt packet is corrupt', (t) => {
  const faults = [
    { fault: 0, linkFault: { kind: 'corrupt', links: EVERY_LINK, ratio: HALF } as const },
    { fault: 1, linkFault: { kind: 'duplicate', links: EVERY_LINK, ratio: ALWAYS } as const },
  ];
  const fates = simulateNetwork({ seed: 2, faults, sendings: createStream(40) });
  for (let label = 0; label < 40; label += 1) {
    const [one, other] = selectFates(label, fates);
    t.true(one !== undefined && 'at' in one && other !== undefined && 'at' in other);
    t.deepEqual(one, other);
  }
});

test('a reordered packet is late by up to the given number of ticks, so that later ones overtake it', (t) => {
  const fates = simulateNetwork({
    seed: 4,
    faults: onlyFault({ kind: 'reorder', links: EVERY_LINK, ratio: HALF, by: 3 }),
    sendings: createStream(400),
  });
  const late = arrivals(fates).map((at, label) => at - label - 1);
  t.deepEqual([...new Set(late)].sort(), [0, 1, 2, 3]);
  const punctual = late.filter((ticks) => ticks === 0).length;
  t.true(punctual > 150 && punctual < 250, `${punctual} of 400 on time`);
});

test('a latency fault applies to its links while it is active, and the last one installed counts', (t) => {
  const shape = (ticks: number) => ({ kind: 'uniform', min: ticks, max: ticks }) as const;
  const faults = [
    {
      fault: 9,
      linkFault: { kind: 'latency', links: { from: [1] }, shape: shape(5) },
      at: 1,
      until: 4,
    } as const,
    {
      fault: 3,
      linkFault: { kind: 'latency', links: EVERY_LINK, shape: shape(8) },
      at: 2,
      until: 3,
    } as const,
    { fault: 4, linkFault: { kind: 'latency', links: { from: [2] }, shape: shape(20) } } as const,
  ];
  const fates = simulateNetwork({ seed: 1, faults, sendings: createStream(5) });
  t.deepEqual(
    arrivals(fates).map((at, label) => at - label),
    [1, 5, 8, 5, 1],
  );
});

test('held packets are released when the hold ends, in order of sending', (t) => {
  const fates = simulateNetwork({
    seed: 1,
    faults: onlyFault({ kind: 'hold', links: EVERY_LINK }, 6),
    sendings: createStream(8),
  });
  t.deepEqual(
    fates.map(({ label }) => label),
    [0, 1, 2, 3, 4, 5, 6, 7],
  );
  t.deepEqual(arrivals(fates), [7, 7, 7, 7, 7, 7, 7, 8]);
});

test('a packet is held as long as any hold covers its link', (t) => {
  const faults = [
    { fault: 0, linkFault: { kind: 'hold', links: { from: [1] } } as const, until: 3 },
    { fault: 1, linkFault: { kind: 'hold', links: { to: [2] } } as const, at: 2, until: 5 },
  ];
  t.deepEqual(arrivals(simulateNetwork({ seed: 1, faults, sendings: createStream(6) })), [6, 6, 6, 6, 6, 6]);
});

test('a held packet is cut off only by a partition that is active when it is released', (t) => {
  const split = { kind: 'partition', groups: [[1], [2]], oneWay: false } as const;
  const hold = { fault: 0, linkFault: { kind: 'hold', links: EVERY_LINK } as const, until: 5 };
  const fates = (until: number) =>
    reasons(
      simulateNetwork({
        seed: 1,
        faults: [hold, { fault: 1, linkFault: split, until }],
        sendings: createStream(1),
      }),
    );
  t.deepEqual(fates(4), ['arrived']);
  t.deepEqual(fates(6), ['partition']);
});

test('clearing ends all faults and the loss of packets, and releases held packets', (t) => {
  const network = new Network(new RandomStreams(1), ONE_TICK, HOSTS);
  const notebook = new FateRecorder();
  network.installFault(0, { kind: 'hold', links: { from: [1] } });
  network.installFault(1, { kind: 'loss', links: EVERY_LINK, ratio: ALWAYS });
  network.setLoss(ALWAYS);
  network.send(1, 2, tick(0), createMessage(0), notebook);
  network.send(1, 3, tick(1), createMessage(1), notebook);
  t.deepEqual(notebook.fates, []);
  network.clearFaults(tick(4), notebook);
  network.send(3, 4, tick(4), createMessage(2), notebook);
  t.deepEqual(arrivals(notebook.fates), [5, 5, 5]);
});

test('removing an unknown fault does nothing, and installing a fault twice violates an assertion', (t) => {
  const network = new Network(new RandomStreams(1), ONE_TICK, HOSTS);
  t.notThrows(() => network.removeFault(7, tick(0), new FateRecorder()));
  const fault: LinkFault = { kind: 'hold', links: EVERY_LINK };
  network.installFault(7, fault);
  t.throws(() => network.installFault(7, fault), { instanceOf: InvariantError, message: /fault 7/ });
});

const IMPOSSIBLE: readonly (readonly [string, LinkFault])[] = [
  ['a host that is not there', { kind: 'hold', links: { from: [HOSTS + 1] } }],
  ['a host in two groups', { kind: 'partition', groups: [[1], [1, 2]], oneWay: false }],
  ['a link that carries nothing', { kind: 'bandwidth', links: EVERY_LINK, packetsPerTick: 0, queue: 1 }],
  ['lateness of no ticks', { kind: 'reorder', links: EVERY_LINK, ratio: HALF, by: 0 }],
  [
    'arrival within the tick',
    { kind: 'latency', links: EVERY_LINK, shape: { kind: 'uniform', min: 0, max: 3 } },
  ],
];

for (const [what, linkFault] of IMPOSSIBLE) {
  test(`a fault with ${what} is refused`, (t) => {
    t.throws(() => new Network(new RandomStreams(1), ONE_TICK, HOSTS).installFault(0, linkFault), {
      instanceOf: InvariantError,
    });
  });
}
