import test from 'ava';
import { findFailures } from '../../../../src/runner/explain/identity/failures.ts';
import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import {
  type ExploreOptions,
  exploreSchedules,
} from '../../../../src/runner/search/packets/explore-schedules.ts';
import type { Protocol } from '../../../../src/scenario/protocol.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';

type Message = { readonly about: number; readonly value?: string | null; readonly counter?: number };

/**
 * A register that one node writes to a majority. A read returns the newest value of a majority.
 * @param writesBack whether a read writes its value back to a majority before it returns
 */
function register(writesBack: boolean): Protocol<Message> {
  return (node) => {
    let newest = { value: null as string | null, counter: 0 };
    let last = 0;
    const turns = new Map<number, () => void>();
    const learn = ({ value = null, counter = 0 }: Partial<Message>): void => {
      if (counter > newest.counter) newest = { value, counter };
    };
    const askMajority = (told: Partial<Message>, then: () => void): void => {
      last += 1;
      turns.set(last, then);
      for (const to of node.nodes) if (to !== node.id) node.send(to, { about: last, ...told });
    };
    return {
      requested: (request, operation) => {
        const reply = (): void => node.reply(request, { kind: 'ok', value: newest.value });
        if (operation.kind === 'put') {
          learn({ value: operation.value, counter: newest.counter + 1 });
          askMajority(newest, reply);
        } else askMajority({}, writesBack ? () => askMajority(newest, reply) : reply);
      },
      received: (from, { about, ...told }) => {
        learn(told);
        if (about > 0) return node.send(from, { about: -about, ...newest });
        const then = turns.get(-about);
        turns.delete(-about);
        then?.();
      },
    };
  };
}

const READS = `
title: No read finds an older value than one before
protocol: register.ts
cluster: { nodes: 3 }
network: { latency: 2 }
faults:
  - { at: 10, operation: { put: k, value: new, by: n1 } }
  - { at: 20, operation: { read: k, by: n1 } }
  - { at: 30, operation: { read: k, by: n2 } }
end: 40
expect: { register: linearizable }
`;

function scenario(start: Protocol<Message>, text = READS, seed = 1): Scenario {
  const program = { start: start as Protocol, locateError: () => '' };
  return { ...readScenarioFile(text, 'reads.yaml').build(seed), protocol: { file: 'register.ts', program } };
}

const OPTIONS: ExploreOptions = { maxDeviations: 3, maxDelayTicks: 100, firstTick: 0, maxSchedules: 20_000 };

test('a race that needs three late packets is found with three deviations, not with two', (t) => {
  const racy = scenario(register(false));
  t.like(exploreSchedules(racy, { ...OPTIONS, maxDeviations: 2 }), { kind: 'explored', met: 'yes' });
  const found = exploreSchedules(racy, OPTIONS);
  if (found.kind !== 'failed') return t.fail(found.kind);
  t.deepEqual(
    findFailures(found.scenario).map(({ row }) => row?.checker),
    ['register'],
  );
  const packets = found.scenario.acts.flatMap((act) => ('linkFault' in act ? [act.linkFault.kind] : []));
  t.deepEqual(packets, ['packet', 'packet', 'packet']);
});

test('300 random seeds do not find the race of three late packets', (t) => {
  const text = READS.replace('latency: 2', 'latency: { min: 1, max: 9 }, loss: 5%');
  const seeds = Array.from({ length: 300 }, (_, nth) => nth + 1);
  t.deepEqual(
    seeds.filter((seed) => findFailures(scenario(register(false), text, seed)).length > 0),
    [],
  );
});

test('no schedule fails with read repair', (t) => {
  const { kind, counts } = exploreSchedules(scenario(register(true)), {
    ...OPTIONS,
    maxDeviations: 2,
    maxDelayTicks: 10,
  });
  t.is(kind, 'explored');
  t.is(counts.length, 3);
});

const ONE_LETTER = `
title: A letter is answered
protocol: letter.ts
cluster: { nodes: 2 }
network: { latency: 1 }
end: 30
`;

/** The first node sends one message to the second, which has timers at ticks 15 and 20. */
const letter: Protocol<Message> = (node) => {
  node.setTimer(node.id === 1 ? 'write' : 'first', node.id === 1 ? 10 : 15);
  return {
    elapsed: (timer) => {
      if (timer === 'write') node.send(2, { about: 1 });
      if (timer === 'first') node.setTimer('second', 5);
    },
  };
};

test("a packet is lost, or arrives after each of the receiver's events", (t) => {
  const { counts } = exploreSchedules(scenario(letter, ONE_LETTER), OPTIONS);
  t.deepEqual(counts, [1, 3]);
});

test('the maximum delay and the first tick limit the deviations', (t) => {
  const one = scenario(letter, ONE_LETTER);
  t.deepEqual(exploreSchedules(one, { ...OPTIONS, maxDelayTicks: 5 }).counts, [1, 2]);
  t.deepEqual(exploreSchedules(one, { ...OPTIONS, firstTick: 10 }).counts, [1, 3]);
  t.deepEqual(exploreSchedules(one, { ...OPTIONS, firstTick: 11 }).counts, [1]);
});

test('a packet to a crashed node is only delayed, not lost', (t) => {
  const crash = 'faults: [{ at: 5, crash: n2, until: 12 }]\nend: 30';
  const { counts } = exploreSchedules(scenario(letter, ONE_LETTER.replace('end: 30', crash)), OPTIONS);
  t.deepEqual(counts, [1, 2]);
});

test('an exploration with too many schedules ends early, with their estimated number', (t) => {
  let runs = 0;
  const found = exploreSchedules(scenario(register(true)), { ...OPTIONS, onRun: () => (runs += 1) });
  if (found.kind !== 'too-many') return t.fail(found.kind);
  t.true(found.about > OPTIONS.maxSchedules);
  t.true(runs < 1000, `${runs}`);
});

test('an error of a protocol in a single schedule is a failure', (t) => {
  const impatient: Protocol<Message> = (node) => ({
    ...letter(node),
    received: () => {
      if (node.now() > 18) throw new Error('too late');
    },
  });
  const found = exploreSchedules(scenario(impatient, ONE_LETTER), OPTIONS);
  if (found.kind !== 'failed') return t.fail(found.kind);
  t.regex(findFailures(found.scenario)[0]?.fingerprint ?? '', /^protocol: .*too late/);
});
