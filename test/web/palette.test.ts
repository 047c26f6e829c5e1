import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { hostColorName } from '../../src/web/style/palette.ts';
import { repositoryRoot } from '../tidy/repository.ts';

test('each of the ten nodes of a classic testcase has its own color in both themes', (t) => {
  const css = readFileSync(join(repositoryRoot, 'src/web/style/theme.css'), 'utf8');
  const colors = Array.from({ length: 10 }, (_, index) =>
    [...css.matchAll(new RegExp(`--${hostColorName(index + 1)}: (#\\w+)`, 'g'))].map(([, color]) => color),
  );
  t.is(new Set(colors.flat()).size, 2 * 10);
});
