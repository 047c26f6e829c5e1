import test from 'ava';
import { PLAIN } from '../../../../src/runner/report/terminal/paint.ts';
import { formatRaceFinding } from '../../../../src/tester/race/report/race.ts';

test('a finding shows where long values differ, with their line breaks, and that a value is empty', (t) => {
  const start = '<html>'.repeat(20);
  const lines = formatRaceFinding(
    {
      key: 'race PUT /page pages',
      kind: 'race',
      isMild: false,
      title: 'PUT /page',
      effect: 'wrong',
      routes: [],
      statements: [],
      outcomes: ['at once', 'once'].map((label) => ({ label, statuses: [200] })),
      differences: [
        { table: 'pages', label: 'text', found: `${start}old\n`, right: [`${start}new`] },
        { table: 'pages', label: 'title', found: '', right: ['hello'] },
      ],
      trial: { kind: 'cut', held: 0, point: 0 },
    },
    PLAIN,
  );
  t.regex(lines.join('\n'), /…tml><html>old\\n +''\n.*…tml><html>new +hello/);
});
