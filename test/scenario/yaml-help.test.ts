import test from 'ava';
import { parseScenario } from '../../src/runner/open/parse/scenario-file.ts';
import { formatScenarioHelp, scenarioJsonSchema } from '../../src/runner/open/parse/scenario-help.ts';
import { CHECKER_NAMES, REQUIRED_STORE_CHECKERS } from '../../src/scenario/expectation.ts';
import { LEVELS } from '../../src/scenario/fields/scalars.ts';
import { EXAMPLE } from '../../src/scenario/file/guide.ts';
import { CLASSIC, DRILL, LAN } from '../../src/store/node/profiles.ts';

test('the help names every field, every fault and every default', (t) => {
  const help = formatScenarioHelp();
  for (const words of [
    'title: behaviour that the scenario tests; required without services: a text of 1 to 200 characters',
    'gossipIntervalTicks: interval between the gossip rounds of a node: a whole number of ticks from 1 to 1000000',
    '  nodes: number of hosts, n1 … nN: a whole number from 1 to 10000, default 5',
    '  crash [until]: power fails',
    '  swizzle [until]: packets of several hosts are held',
    '      offset: constant offset; negative: behind',
  ]) {
    t.true(help.includes(words), words);
  }
  t.false(help.includes('undefined'));
  t.false(help.includes('[object'));
});

test('the help tells what each checker demands, which are always asked, and shows a file that is right', (t) => {
  const help = formatScenarioHelp();
  for (const checker of CHECKER_NAMES) t.regex(help, new RegExp(`\n  ${checker}: [a-z]`));
  t.true(help.includes(REQUIRED_STORE_CHECKERS.join(', ')));
  t.regex(help, /\n {2}bridge: two groups/);
  t.true(help.includes(EXAMPLE.trimEnd().replaceAll('\n', '\n  ')));
  t.notThrows(() => parseScenario(EXAMPLE, 'example.yaml'));
});

test('the help tells the profiles as they are, the levels, and what checkers may be asked to say', (t) => {
  const help = formatScenarioHelp();
  for (const [name, settings] of [
    ['drill', DRILL],
    ['lan', LAN],
    ['classic', CLASSIC],
  ] as const) {
    const { gossipIntervalTicks, suspectAfterTicks, removeAfterTicks } = settings;
    const [line = ''] = new RegExp(`\n  ${name}: .*`).exec(help) ?? [];
    const gossip = gossipIntervalTicks === 1 ? 'every tick' : `every ${gossipIntervalTicks} ticks`;
    t.true(
      line.includes(
        `gossip ${gossip}, suspicion after ${suspectAfterTicks}, removal after ${removeAfterTicks};`,
      ),
      line,
    );
  }
  const { gossipIntervalTicks, removeAfterTicks } = DRILL;
  t.true(
    help.includes(`silent for ${gossipIntervalTicks + removeAfterTicks} ticks is certain to be removed`),
  );
  for (const level of LEVELS) t.regex(help, new RegExp(`\n {2}${level}: [a-z]`));
  t.regex(help, /\n {2}register: promised, .*: linearizable, regular, k-atomic, /);
  t.regex(help, /\n {2}availability: .*: 1\/4, 1\/2, .* or 99\/100\n/);
  t.true(help.includes('settings: { removeAfterTicks: 100000 }'));
});

test('the JSON Schema has the fields, defaults and limits of the table', (t) => {
  const schema = scenarioJsonSchema() as unknown as {
    readonly required: readonly string[];
    readonly properties: {
      readonly seed: object;
      readonly expect: { readonly properties: object };
      readonly faults: {
        readonly items: { readonly anyOf: readonly { readonly required: readonly string[] }[] };
      };
    };
  };
  t.falsy(schema.required);
  t.like(schema.properties.seed, { type: 'integer', minimum: 0, default: 1 });
  t.deepEqual(Object.keys(schema.properties.expect.properties), [...CHECKER_NAMES]);
  const { anyOf } = schema.properties.faults.items;
  t.true(anyOf.some(({ required }) => required.join() === 'at,crash'));
  t.true(anyOf.every(({ required }) => required.includes('at') || required.includes('aim')));
  t.notThrows(() => JSON.stringify(schema));
});
