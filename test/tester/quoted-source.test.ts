import test from 'ava';
import { readPage } from '../docs/pages.ts';

test('the code that src/tester/README.md quotes is in the files that it names', (t) => {
  const quotes = [...readPage('src/tester/README.md').matchAll(/^\/\/ (\S+\.ts).*\n((?:[^`\n].*\n)+)/gm)];
  t.true(quotes.length > 0);
  const flatten = (code: string): string => code.replaceAll(/\/\/.*|\s/g, '');
  for (const [, file, code = ''] of quotes)
    for (const part of code.split('…'))
      t.true(
        flatten(readPage(file.startsWith('runner/') ? `src/${file}` : `src/tester/${file}`)).includes(
          flatten(part),
        ),
        part,
      );
});
