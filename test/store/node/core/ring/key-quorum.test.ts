import test from 'ava';
import * as fc from 'fast-check';
import { nodeId } from '../../../../../src/base/model/ids.ts';
import { RingQuorum } from '../../../../../src/store/node/core/ring/key-quorum.ts';

type QuorumDecision = 'waiting' | 'met' | 'impossible';

/** The first replicas succeed, and the last ones refuse or are removed. */
function decideQuorum(
  counts: Record<'asked' | 'needed' | 'succeeded' | 'refused' | 'removed', number>,
): QuorumDecision {
  const { asked, needed, succeeded, refused, removed } = counts;
  const replicas = Array.from({ length: asked }, (_, index) => nodeId(index + 1));
  const quorum = new RingQuorum(replicas, needed);
  if (quorum.isReachedBy(replicas.slice(0, succeeded))) return 'met';
  return quorum.isImpossibleWithout(replicas.slice(asked - refused - removed)) ? 'impossible' : 'waiting';
}

type Counts = readonly [asked: number, needed: number, succeeded: number, refused: number, removed: number];

const DECISIONS: Readonly<Record<string, readonly [Counts, QuorumDecision]>> = {
  'nothing yet': [[3, 2, 0, 0, 0], 'waiting'],
  'one success': [[3, 2, 1, 0, 0], 'waiting'],
  'two successes': [[3, 2, 2, 0, 0], 'met'],
  'two successes and a refusal': [[3, 2, 2, 1, 0], 'met'],
  'one success, one refusal': [[3, 2, 1, 1, 0], 'waiting'],
  'one success, one loss': [[3, 2, 1, 0, 1], 'waiting'],
  'one success, two refusals': [[3, 2, 1, 2, 0], 'impossible'],
  'a refusal and a loss': [[3, 2, 0, 1, 1], 'impossible'],
  'two losses': [[3, 2, 0, 0, 2], 'impossible'],
  'two of two asked': [[2, 2, 2, 0, 0], 'met'],
  'a refusal of two asked': [[2, 2, 0, 1, 0], 'impossible'],
};

for (const [title, [[asked, needed, succeeded, refused, removed], decision]] of Object.entries(DECISIONS)) {
  test(`${title} of ${asked} replicas decides: ${decision}`, (t) => {
    t.is(decideQuorum({ asked, needed, succeeded, refused, removed }), decision);
  });
}

test('a decision is final: no further answer overturns it', async (t) => {
  const counts = fc.tuple(fc.nat(5), fc.nat(5), fc.nat(5), fc.nat(5), fc.integer({ min: 1, max: 5 }));
  await fc.assert(
    fc.property(counts, ([succeeded, refused, removed, open, needed]) => {
      const asked = succeeded + refused + removed + open;
      const decision = decideQuorum({ asked, needed, succeeded, refused, removed });
      if (open === 0) return decision !== 'waiting';
      const next = [
        decideQuorum({ asked, needed, succeeded: succeeded + 1, refused, removed }),
        decideQuorum({ asked, needed, succeeded, refused: refused + 1, removed }),
        decideQuorum({ asked, needed, succeeded, refused, removed: removed + 1 }),
      ];
      return decision === 'waiting' || next.every((later) => later === decision);
    }),
    { seed: 1, numRuns: 500 },
  );
  const twice = [nodeId(1), nodeId(1), nodeId(7)];
  t.false(new RingQuorum([nodeId(1), nodeId(2)], 2).isReachedBy(twice), 'only distinct replicas count');
});
