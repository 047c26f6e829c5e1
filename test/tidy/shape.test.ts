import test from 'ava';
import { offences } from './offence.ts';
import { filesUnder } from './repository.ts';
import { nameFault, SHAPE_RULES } from './shape.ts';
import { parse, sourcesUnder } from './sources.ts';

for (const folder of ['src', 'test']) {
  test(`${folder} keeps the rules that the linter lacks`, (t) => {
    t.deepEqual(
      sourcesUnder(folder).flatMap((source) => offences(source, SHAPE_RULES)),
      [],
    );
  });

  test(`${folder} names its files and folders for what they hold`, (t) => {
    t.deepEqual(
      filesUnder(folder).flatMap((path) => nameFault(path) ?? []),
      [],
    );
  });
}

const planted: readonly (readonly [title: string, text: string, fault: string])[] = [
  ['a definite field', 'class A { b!: number }', 'asserts with !'],
  ['a barrel', "export type { A } from './a.ts';", 'only passes on what others export'],
  ['a test that hides the others', "test.serial.only('a', (t) => t.pass());", 'leaves test.only behind'],
  ['a property without await', "test('a', () => { fc\n.assert(property); });", 'does not await fast-check'],
];

for (const [title, text, fault] of planted) {
  test(`${title} is found when planted`, (t) => {
    t.deepEqual(offences(parse('src/store/node/planted.ts', text), SHAPE_RULES), [
      `src/store/node/planted.ts:1 ${fault}`,
    ]);
  });
}

test('vague names are found at any depth, and words that merely contain them are not', (t) => {
  const vague = [
    'src/store/node/utils.ts',
    'src/utils/a.ts',
    'src/store/node/types.ts',
    'src/store/node/index.ts',
    'src/a/ring-manager.ts',
  ];
  t.deepEqual(
    vague.filter((path) => nameFault(path) === undefined),
    [],
  );
  t.deepEqual(
    ['src/store/node/message-types.ts', 'src/store/node/uncommon.ts', 'src/sim/link-index.ts'].flatMap(
      (path) => nameFault(path) ?? [],
    ),
    [],
  );
});
