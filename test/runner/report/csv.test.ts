import test from 'ava';
import { formatCsv } from '../../../src/runner/report/csv.ts';

test('cells with commas, quotes and line ends are quoted, and lines end as in RFC 4180', (t) => {
  t.is(
    formatCsv([
      ['a', 1],
      ['b,c', 'd "e"'],
      ['f\ng', ''],
    ]),
    'a,1\r\n"b,c","d ""e"""\r\n"f\ng",\r\n',
  );
});

test('no text becomes a formula in a spreadsheet, and numbers stay numbers', (t) => {
  for (const formula of ['=1+1', '+1', '-1', '@SUM(A1)', '\t=1', '＝1'])
    t.regex(formatCsv([[formula]]), /^\uFEFF?"?'/);
  t.is(formatCsv([['=HYPERLINK("x","y")', -1]]), '"\'=HYPERLINK(""x"",""y"")",-1\r\n');
});

test('a semicolon or a tab begins neither a cell nor a formula', (t) => {
  t.is(formatCsv([['a; b', 'c\td']]), '"a; b","c\td"\r\n');
  t.is(formatCsv([['x;=4+4;', 'x\t @A1', 'x;"-1', 'x\n+1']]), `"x;'=4+4;","x\t' @A1","x;'""-1","x\n'+1"\r\n`);
});

test('a byte order mark is written only for characters that Excel would misread', (t) => {
  t.is(formatCsv([['José']]), '\uFEFFJosé\r\n');
  t.is(formatCsv([['Jose']]), 'Jose\r\n');
});
