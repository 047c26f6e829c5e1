import test from 'ava';
import { formatMutantsPage } from './page.ts';

const mutant = { name: 'quorum-of-one', file: '', find: '', replace: '', breaks: '' };
const caught = (fingerprint: string) => ({ hunt: 'steady group', seed: 3, fingerprint });

test('the page names the checkers that report each mutant, and why the others escape', (t) => {
  const page = formatMutantsPage({
    fates: [
      { mutant, seeds: 3, catches: [caught('register: x'), caught('register: y'), caught('watches: z')] },
      { mutant: { ...mutant, name: 'no-knocking', escapes: 'others knock' }, seeds: 100, catches: [] },
    ],
    sound: { seeds: 100, catches: [] },
  });
  t.true(page.includes('| `quorum-of-one` | register, watches | steady group | 3 |'));
  t.true(page.includes('| `no-knocking` | 100 | others knock |'));
  t.true(
    page.includes('1 of 2. Of the core as it is nothing is reported, in all hunts under 100 seeds.'),
    page.join('\n'),
  );
});
