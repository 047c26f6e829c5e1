import test from 'ava';
import { getLabel, getSeenLabel } from '../../../src/runner/run/labels.ts';
import { SUMMARIES } from '../../../src/runner/search/grade/cause-rules.ts';
import { listGradedSteps } from '../../../src/store/course/points/store-rubric.ts';

test('each criterion of READ and UPDATE, and the loss of a synced write, has a label', (t) => {
  t.regex(getLabel(SUMMARIES['file-lost']), /it was synced/);
  for (const { claim } of [...listGradedSteps('read'), ...listGradedSteps('update')])
    t.not(getLabel(claim), claim);
});

test('counts of log lines are reworded, and other texts are not', (t) => {
  for (const [seen, label] of Object.entries({
    '50 × 3 server success + 1 coordinator success':
      'for each key, 3 replicas succeeded, the coordinator succeeded',
    '1 server success + 2 server fail + 2 coordinator fail':
      '1 replica succeeded, 2 replicas failed, 2 coordinators failed',
    'key a: no server + no coordinator instead of 2 or 3 server fail + 1 coordinator fail (and 2 more keys)':
      'key a: no replica answered, no coordinator answered; expected: 2 or 3 replicas failed, the coordinator failed (and 2 more keys)',
    'server 1.0.0.0:0 said no value instead of value a': 'server 1.0.0.0:0 said no value instead of value a',
  }))
    t.is(getSeenLabel(seen), label);
});
