import test from 'ava';
import * as fc from 'fast-check';
import { parseScenario } from '../../src/runner/open/parse/scenario-file.ts';
import { ScenarioError } from '../../src/scenario/scenario-error.ts';
import { assertRefused, BASE, fault, type Row } from './bad-file.ts';

const SHARES = 'a share from 0 to 1, exact: 1%, 0.1%, 1/3 or 0.25';

const FORM: readonly Row[] = [
  ['nothing', '', '1:1: the file is empty; allowed: one YAML 1.2 or JSON document'],
  ['a list', '- 1\n', '1:1: the file cannot be a list'],
  ['a word', 'title\n', '1:1: the file cannot be “title”'],
  ['an open bracket', 'title: [a\n', '1:8: this [ is not closed'],
  [
    'a tab',
    'title: a\ncluster:\n\tnodes: 5\n',
    '3:1: Tabs are not allowed as indentation; allowed: blanks as indentation',
  ],
  ['a name twice', 'title: a\ntitle: b\n', '2:1: Map keys must be unique; allowed: each name once'],
  [
    'two documents',
    'title: a\n---\ntitle: b\n',
    '2:1: another document begins; allowed: one document a file',
  ],
  ['an unknown anchor', 'title: *a\n', '1:8: unknown anchor; allowed: an anchor defined earlier'],
  [
    'a tag',
    'title: !!binary aGVsbG8=\n',
    '1:8: Unresolved tag: tag:yaml.org,2002:binary; allowed: values without tags',
  ],
  ['an anchor in itself', 'title: &a [*a]\n', '1:12: the file is too large'],
  ['a bomb of anchors', bomb(), 'references are expanded; allowed: at most 200000 values'],
  ['brackets without end', '['.repeat(100_000), '1:1: the file is too large: nested more than 200 deep'],
  [
    'a list as a name',
    '? [a]\n: b\ntitle: a\n',
    '1:3: a list or map stands for a name; allowed: plain names',
  ],
];

const NAMES: readonly Row[] = [
  ['no title', 'seed: 1\n', '1:1: title is missing; allowed: a text of 1 to 200 characters'],
  [
    'an unknown name',
    `${BASE}sed: 3\n`,
    '4:1: unknown name sed (did you mean seed?); allowed: title, why, source, seed',
  ],
  ['a name unlike any', `${BASE}xyzzy: 3\n`, '4:1: unknown name xyzzy; allowed: title, '],
  [
    'a name of prototypes',
    `${BASE}__proto__: 3\n`,
    '4:1: unknown name __proto__ (did you mean protocol?); allowed: title, ',
  ],
  [
    'an unknown name for one that is missing',
    'titel: x\n',
    '1:1: unknown name titel (did you mean title?); allowed: title, ',
  ],
  [
    'a level that is nearly one',
    'title: a\ncluster: { consistency: linearisable }\n',
    '2:25: consistency cannot be “linearisable” (did you mean linearizable?); allowed: one, quorum, ',
  ],
  [
    'a name of another kind',
    'title: a\ncluster: { nods: 5 }\n',
    '2:12: unknown name nods (did you mean nodes?); allowed: nodes, replicas',
  ],
  [
    'an unknown setting',
    `${BASE}settings: { gossipInterval: 5 }\n`,
    '4:13: unknown name gossipInterval; allowed: gossipIntervalTicks, ',
  ],
  [
    'an unknown checker',
    `${BASE}expect: { convergance: holds }\n`,
    '4:11: unknown name convergance (did you mean convergence?); allowed: acknowledged-writes, ',
  ],
  [
    'an unknown fault',
    fault('{ at: 400, crahs: n2 }'),
    '5:16: unknown fault crahs (did you mean crash?); allowed: crash, restart, ',
  ],
  ['no fault', fault('{ at: 400 }'), '5:5: no fault is named; allowed: crash, restart, '],
  [
    'two faults',
    fault('{ at: 400, crash: n2, pause: n3 }'),
    '5:27: crash and pause in one entry; allowed: one fault per entry',
  ],
  [
    'a fault of another form',
    fault('crash'),
    '5:5: item 1 of faults cannot be “crash”; allowed: a fault: { at: tick, crash: … }',
  ],
  [
    'a field of another fault',
    fault('{ at: 400, pause: n2, disk: lost }'),
    '5:27: pause and disk in one entry',
  ],
];

const VALUES: readonly Row[] = [
  ['no value', 'title:\n', '1:7: title has no value; allowed: a text of 1 to 200 characters'],
  [
    'a text for a number',
    `${BASE}seed: one\n`,
    '4:7: seed cannot be “one”; allowed: a whole number from 0 to 9007199254740991',
  ],
  ['a seed that is too large', `${BASE}seed: 9007199254740993\n`, '4:7: seed cannot be “9007199254740993”'],
  ['a number in hexadecimal', `${BASE}seed: 0x10\n`, '4:7: seed cannot be “0x10”'],
  [
    'a fraction of a tick',
    'title: a\nheal: 2.5\n',
    '2:7: heal cannot be “2.5”; allowed: a whole number of ticks from 0 to 100000000',
  ],
  [
    'a time with a unit',
    'title: a\nheal: 3s\n',
    '2:7: heal cannot be “3s” (write 3000: a tick is one millisecond); allowed: a whole number of ticks',
  ],
  [
    'time before the first tick',
    fault('{ at: -1, crash: n2 }'),
    '5:11: at cannot be -1; allowed: a whole number of ticks from 0',
  ],
  ['no time', fault('{ crash: n2 }'), '5:5: at is missing; allowed: a whole number of ticks'],
  ['more than all', `${BASE}network: { loss: 1.5 }\n`, `4:18: loss cannot be “1.5”; allowed: ${SHARES}`],
  [
    'more than all in percent',
    `${BASE}network: { loss: 150% }\n`,
    `4:18: loss cannot be “150%”; allowed: ${SHARES}`,
  ],
  [
    'a whole number for a share',
    `${BASE}network: { loss: 5 }\n`,
    `4:18: loss cannot be 5; allowed: ${SHARES}`,
  ],
  ['less than nothing', `${BASE}network: { loss: -1% }\n`, '4:18: loss cannot be “-1%”'],
  ['a fraction of nothing', `${BASE}network: { loss: 1/0 }\n`, '4:18: loss cannot be “1/0”'],
  ['too many decimals', `${BASE}network: { loss: 0.12345678 }\n`, '4:18: loss cannot be “0.12345678”'],
  [
    'no latency',
    `${BASE}network: { latency: 0 }\n`,
    '4:21: latency cannot be 0; allowed: a whole number of ticks from 1',
  ],
  [
    'a latency upside down',
    `${BASE}network: { latency: { min: 9, max: 3 } }\n`,
    '4:36: max 3 is below min 9; allowed: at least 9',
  ],
  ['half a latency', `${BASE}network: { latency: { min: 9 } }\n`, '4:21: max is missing'],
  [
    'nobody',
    'title: a\ncluster: { nodes: 0 }\n',
    '2:19: nodes cannot be 0; allowed: a whole number from 1 to 10000',
  ],
  [
    'an unknown profile',
    `${BASE}profile: wan\n`,
    '4:10: profile cannot be “wan” (did you mean lan?); allowed: drill, lan or classic',
  ],
  [
    'an unknown verdict',
    `${BASE}expect: { convergence: fine }\n`,
    '4:24: convergence cannot be “fine”; allowed: holds, broken or unchecked',
  ],
  [
    'a model of another checker',
    `${BASE}expect: { convergence: linearizable }\n`,
    '4:24: convergence cannot be “linearizable”',
  ],
  [
    'a drift of nothing',
    fault('{ at: 1, clock: { host: n1, drift: 0 } }'),
    '5:40: drift cannot be 0; allowed: a speed above 0',
  ],
  ...['2000000', '2000001/1000000', '200.0001'].map(
    (drift): Row => [
      `a drift of ${drift}, which a clock cannot follow exactly`,
      fault(`{ at: 1, clock: { host: n1, drift: ${drift} } }`),
      'fractions of numbers up to a million, decimals below 100 with up to four places',
    ],
  ),
  [
    'an unknown fate of a disk',
    fault('{ at: 1, restart: n1, disk: broken }'),
    '5:33: disk cannot be “broken”; allowed: kept, lost, { swapped: host }, { older: ticks } or { copied: host }',
  ],
  [
    'more zones than hosts',
    'title: a claim\ncluster: { nodes: 2, zones: [a, b, c] }\n',
    '2:29: 3 zones for 2 hosts; allowed: at most 2',
  ],
  [
    'a batch of more keys than there are',
    `${BASE}workload: { keys: 2, batch: 3 }\n`,
    '4:29: a batch of 3 keys, but there are only 2; allowed: at most 2',
  ],
  [
    'a setting out of range',
    `${BASE}settings: { readWriteBack: 2 }\n`,
    '4:28: readWriteBack cannot be 2; allowed: on or off',
  ],
];

for (const [title, text, message] of [...FORM, ...NAMES, ...VALUES]) {
  test(`a file with ${title} is refused where it is wrong`, (t) => assertRefused(t, text, message));
}

for (const line of [
  'network: { latency: 5ms }',
  'network: { latency: { min: 1, max: 5 ms } }',
  'faults: [{ at: 5ms, crash: n2 }]',
  'faults: [{ at: 100, crash: n2, until: 0.005s }]',
  'faults: [{ at: 100, latency: 5ms }]',
  'faults: [{ at: 100, clock: { host: n2, offset: 5ms } }]',
  'settings: { gossipIntervalTicks: 5ms }',
  'workload: { think: 5ms }',
  'converge: 5ms',
  'swarm: { latency: 5ms }',
  'expect: { staleness: at most 5ms }',
]) {
  test(`a duration with a unit is refused with its ticks: ${line}`, (t) => {
    assertRefused(t, `title: a\n${line}\n`, ' (write 5: a tick is one millisecond); allowed: ');
  });
}

/** Where a file is wrong, as its message tells it. */
function placesIn(text: string): readonly string[] {
  const { message } = mistakeIn(text) as ScenarioError;
  return message.split('\n').map((line) => /^x\.yaml:(\d+:\d+: .*?)( \(did|;)/.exec(line)?.[1] ?? line);
}

test('all mistakes of a file are told at once, in its order', (t) => {
  const text = [
    'title: a',
    'expect: { nothing: holds, convergance: holds }',
    'network: { loss: 7 }',
    'cluster: { nods: 5, toknes: 3 }',
    'seed: x',
    'seed: 1',
    'faults: [{ at: 1, crahs: n2 }, { at: soon, crash: n2 }]',
  ].join('\n');
  t.deepEqual(placesIn(text), [
    '2:11: unknown name nothing',
    '2:27: unknown name convergance',
    '3:18: loss cannot be 7',
    '4:12: unknown name nods',
    '4:21: unknown name toknes',
    '6:1: Map keys must be unique',
    '7:19: unknown fault crahs',
    '7:38: at cannot be “soon”',
  ]);
});

test('no host is told not to be there where the size of the group is misspelt', (t) => {
  const text = 'title: a\ncluster: { nods: 9 }\nfaults: [{ at: 1, crash: n9 }]\n';
  t.deepEqual(placesIn(text), ['2:12: unknown name nods']);
});

test('what parts of a file say against each other is told at once too', (t) => {
  const text = `${BASE}converge: 100\nend: 3050\nfaults: [{ at: 4000, crash: n2 }, { at: 3500, pause: n3 }]\n`;
  t.true(placesIn(text).length > 2, placesIn(text).join('\n'));
});

test('of more mistakes than anybody reads the first are told, and how many there are more', (t) => {
  const lines = placesIn(`title: a\n${Array.from({ length: 30 }, (_, nth) => `x${nth}: 1\n`).join('')}`);
  t.is(lines.length, 21);
  t.is(lines[20], 'x.yaml: 10 more, to be shown when these are corrected');
});

test('lines that end as on other systems have the same places', (t) => {
  t.throws(() => parseScenario('title: a\r\nseed: x\r\n', 'x.yaml'), {
    message: /^x\.yaml:2:7: seed cannot be “x”/,
  });
});

/** Nine levels of nine aliases each: a billion values from a few lines. */
function bomb(): string {
  const level = (n: number): string =>
    `a${n}: &a${n} [${Array.from({ length: 9 }, () => `*a${n - 1}`).join(', ')}]`;
  return ['a0: &a0 x', ...Array.from({ length: 9 }, (_, n) => level(n + 1)), ''].join('\n');
}

test('whatever a file holds, its mistakes are told with a place', async (t) => {
  const piece = fc.constantFrom(
    'title',
    'faults',
    'at',
    'crash',
    'n1',
    ': ',
    '- ',
    '\n',
    '  ',
    '{',
    '}',
    '[',
    ']',
    ',',
    '"',
    "'",
    '? ',
    '&a ',
    '*a',
    '|',
    '>',
    '#',
    '---',
    '...',
    '%YAML 1.1',
    '!x',
    '1',
    '~',
    'null',
    '\t',
    '<<',
    '__proto__',
    'é',
    '\r\n',
  );
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 25 }), (pieces) => {
      const text = pieces.join('');
      const error = mistakeIn(text);
      t.true(error === undefined || error instanceof ScenarioError, text);
    }),
    { seed: 1, numRuns: 2000 },
  );
});

function mistakeIn(text: string): unknown {
  try {
    parseScenario(text, 'x.yaml');
    return undefined;
  } catch (error) {
    return error;
  }
}
