import test from 'ava';
import { blocksIn } from '../docs/markdown.ts';
import { pages, readPage } from '../docs/pages.ts';
import { typeErrorsIn } from './typed-project.ts';

test('TypeScript in the docs compiles in strict mode, with the package installed', async (t) => {
  const files = pages.flatMap((path) =>
    blocksIn(readPage(path))
      .filter(({ language }) => language === 'ts')
      // Errors name the page and the line.
      .map(({ text, line }) => [`${path.replaceAll('/', '-')}-${line}.ts`, text] as const),
  );
  t.true(files.length > 0);
  t.is(await typeErrorsIn(t, Object.fromEntries(files)), '');
});
