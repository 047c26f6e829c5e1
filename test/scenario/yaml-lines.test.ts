import test from 'ava';
import { parseScenario } from '../../src/runner/open/parse/scenario-file.ts';
import { ScenarioError } from '../../src/scenario/scenario-error.ts';

const request = (at: number) => `  - { at: ${at}, operation: { create: "k${at}", value: 'v' } }`;
const START = [
  'title: "a, b"',
  "why: 'some'",
  'cluster:',
  '  nodes: 3',
  '  zones: [a, b, c]',
  'network: { latency: 1 }',
  'faults:',
  '  - { at: 1, partition: [[n1], [n2, n3]] }',
  request(2),
];

for (const [size, count] of Object.entries({ short: 2, long: 120 }))
  test(`in a ${size} file, a missing quote, bracket or colon is reported in its own line`, (t) => {
    const rest = [...Array.from({ length: count }, (_, index) => request(index + 3)), 'end: 500', ''];
    for (const [index, line] of START.entries())
      for (const { index: column } of line.matchAll(/(?<=\w)["']|[\]}]|(?<=^ *\w+):/g)) {
        const broken = line.slice(0, column) + line.slice(column + 1);
        const text = [...START.with(index, broken), ...rest].join('\n');
        const { message } = t.throws(() => parseScenario(text, 'a.yaml'), { instanceOf: ScenarioError });
        t.regex(message, new RegExp(`^a\\.yaml:${index + 1}:(?!.*too large)`), broken);
      }
  });
