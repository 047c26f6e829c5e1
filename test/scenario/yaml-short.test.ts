import test from 'ava';
import { formatScenario, withoutDefaults } from '../../src/runner/open/parse/format-scenario.ts';
import { parseScenario } from '../../src/runner/open/parse/scenario-file.ts';
import { buildScenario } from '../../src/scenario/build.ts';

const SHORT = `title: Short
cluster: { nodes: 3 }
network: { latency: 4 }
workload: { clients: 2, operations: 30 }
faults:
  - { at: 400, crash: n2, until: 500 }
end: 1500
expect: { register: linearizable }
`;

test('a written scenario is shortened to what its author would say, and means the same', (t) => {
  const scenario = buildScenario(parseScenario(SHORT, 'short.yaml'), 1);
  const written = formatScenario(scenario);
  t.regex(written, /retries/);
  const short = withoutDefaults(written, undefined);
  t.is(short, SHORT);
  t.deepEqual(buildScenario(parseScenario(short, 'short.yaml'), 1), scenario);
});

test('a text that is no scenario is left as it is', (t) => {
  t.is(withoutDefaults('title: Odd\nclustr: 3', undefined), 'title: Odd\nclustr: 3');
});
