import test from 'ava';
import { parseYaml, toValue } from '../../../src/scenario/yaml/parse-yaml.ts';

const read = (text: string): unknown => {
  const { document, problem } = parseYaml(text, { merge: true });
  return problem ?? toValue(document);
};

test('YAML with no-break spaces, a Markdown fence or CR line ends is read', (t) => {
  const text = '# A comment\na:\n  b: { c: 1, d: [2, "x"] }\n  e:\n    - f g\n    - h: "i"\nj: 3 # k\n';
  const variants = [
    text.replaceAll(' ', '\u00a0'),
    text.replaceAll('  ', '\u00a0 '),
    text.replaceAll(': ', ':\u00a0'),
    text.replaceAll('\n', '\r'),
    `\`\`\`yaml\n${text}\`\`\`\n`,
  ];
  for (const variant of variants) t.deepEqual(read(variant), read(text), JSON.stringify(variant));
});

test('a no-break space within a value stays', (t) => {
  t.deepEqual(read('a: Note:\u00a0b\nc: "\u00a0"\nd: |\n  \u00a0e\n'), {
    a: 'Note:\u00a0b',
    c: '\u00a0',
    d: '\u00a0e\n',
  });
});

test('an anchor on a merged map can be used again', (t) => {
  t.deepEqual(read('a: { <<: &x { b: 1 }, <<: { d: 2 } }\nc: *x'), { a: { b: 1, d: 2 }, c: { b: 1 } });
});
