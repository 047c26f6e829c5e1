import test from 'ava';
import { createCards } from '../../../src/cluster/dashboard/card.ts';
import { describeFailures, describeKeyFailure } from '../../../src/cluster/dashboard/controller-client.ts';
import { processes, self } from './cluster-state.ts';

test('a failed request names the missing replicas only if they are why it failed', (t) => {
  const update = processes(['online'], ['paused'], ['paused'], ['online']);
  const hurt = createCards({ update, statuses: new Map([self(1, [1, 4]), self(4, [1, 4])]) });
  const answer = (outcome: string) => ({
    status: 503,
    text: JSON.stringify({ outcome, detail: 'any cause' }),
  });
  t.regex(
    describeKeyFailure(answer('failed'), [1, 2, 3], hurt),
    /no reply from n2 and n3; nothing was changed/,
  );
  t.regex(describeKeyFailure(answer('unknown'), [1, 2, 3], hurt), /it may still take effect/);
  t.is(describeKeyFailure(answer('failed'), [4, 1, 2], hurt), 'any cause');
  t.is(describeKeyFailure(answer('failed'), [], hurt), 'any cause');
});

test('writes are called refused only if none of them may still take effect', (t) => {
  const describe = (...statuses: number[]) =>
    describeFailures(statuses.map((status) => ({ status, text: '{"detail":"why"}' })));
  t.is(describe(), '');
  t.is(describe(403, 507), '; the others were refused: why');
  for (const status of [0, 503]) t.regex(describe(403, status), /may still take effect/);
});
