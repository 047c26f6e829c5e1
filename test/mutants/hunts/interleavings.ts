import type { Dice } from '../../../src/base/lib/random.ts';
import type { Key } from '../../../src/base/model/ids.ts';
import type { Operation } from '../../../src/base/model/operation.ts';
import { only } from './host-faults.ts';
import type { TimedAction } from './hunt-plan.ts';
import type { LinkFaults } from './link-faults.ts';
import type { PlannedRequest } from './requests.ts';

/** The key, the three hosts in their roles, and the first tick of an interleaving. */
export interface Setup {
  readonly dice: Dice;
  readonly key: Key;
  readonly at: number;
  readonly hosts: readonly [number, number, number];
  readonly links: LinkFaults;
}

/** Requests and faults that force one order of messages, which a certain line of the core must handle. */
export interface Interleaving {
  readonly requests: readonly PlannedRequest[];
  readonly actions: readonly TimedAction[];
}

export type DrawInterleaving = (stage: Setup) => Interleaving;

const cas = (key: Key, expected: string | null, value: string): Operation => {
  return { kind: 'cas', key, expected, value };
};

/**
 * Two proposers that cannot reach each other need the same voter. It promises the second one, writes a snapshot, and
 * crashes. Then the proposal of the first arrives, and after it that of the second.
 */
export const voterForgets: DrawInterleaving = ({ dice, key, at, hosts: [first, second, voter], links }) => {
  const promised = at + 9 + dice.below(4);
  const crash = promised + 16 + dice.below(12);
  const noise = Array.from({ length: 16 }, (_, nth): PlannedRequest => {
    const operation: Operation = { kind: 'put', key: `${key}noise` as Key, value: `${nth}` };
    return { at: promised + 4 + nth, by: voter, operation };
  });
  return {
    requests: [
      { at, by: first, operation: cas(key, null, 'first') },
      { at: promised, by: second, operation: cas(key, null, 'second') },
      ...noise,
      { at: at + 120, by: first, operation: { kind: 'read', key, level: 'cas' } },
    ],
    actions: [
      ...links.cut([first], [second], at, at + 60),
      ...links.cut([second], [first], at, at + 60),
      ...links.slow([first], [voter], { at: at + 1, until: at + 15, by: 42 }),
      ...links.slow([second], [voter], { at: promised + 1, until: promised + 14, by: 43 }),
      { kind: 'crash', at: crash, hosts: only(voter) },
      { kind: 'restart', at: crash + 1, hosts: only(voter), disk: { kind: 'kept' } },
    ],
  };
};

/**
 * A proposer finds a write that only its own replica has, and its proposal on top of that reaches no other replica
 * either. In its next ballot the two others report the older value, so its condition fails. The earlier proposal must
 * then be overridden.
 */
export const proposalSurvives: DrawInterleaving = ({
  dice,
  key,
  at,
  hosts: [proposer, one, other],
  links,
}) => {
  const others = [one, other];
  const found = at + 36 + dice.below(3);
  return {
    requests: [
      { at, by: proposer, operation: cas(key, null, 'base') },
      { at: at + 30, by: proposer, operation: { kind: 'put', key, value: 'alone', level: 'quorum' } },
      { at: found, by: proposer, operation: cas(key, 'alone', 'doubtful') },
      { at: found + 110, by: other, operation: { kind: 'read', key, level: 'cas' } },
    ],
    actions: [
      ...links.cut([proposer], others, at + 30, at + 34),
      ...links.cut([proposer], [other], found, found + 1),
      ...links.cut([proposer], others, found + 1, found + 14),
      { kind: 'set-disk', at: found + 12, hosts: only(proposer), disk: { kind: 'slow', ticks: 40 } },
      { kind: 'set-disk', at: found + 90, hosts: only(proposer), disk: { kind: 'sound' } },
    ],
  };
};

/**
 * A reader finds a put that only its own replica has, and its read repair is delayed. Meanwhile the other replicas
 * decide the key's first ballot, so the late repair must not count.
 */
export const ballotBetweenRounds: DrawInterleaving = ({
  dice,
  key,
  at,
  hosts: [reader, one, rival],
  links,
}) => {
  const others = [one, rival];
  const read = at + 20 + dice.below(4);
  const level = 'linearizable';
  return {
    requests: [
      { at, by: reader, operation: { kind: 'put', key, value: 'alone', level } },
      { at: read, by: reader, operation: { kind: 'read', key, level } },
      { at: read + 8 + dice.below(4), by: rival, operation: cas(key, null, 'chosen') },
      { at: read + 80, by: rival, operation: { kind: 'read', key, level } },
    ],
    actions: [
      ...links.cut([reader], others, at + 1, at + 14),
      ...links.slow([reader], others, { at: read + 1, until: read + 16, by: 40 }),
      ...links.cut([rival], [reader], read + 6, read + 34),
    ],
  };
};
