import test from 'ava';
import { pages, readPage } from './pages.ts';
import { REGION } from './tables.ts';

/** The words that a page may have besides its generated tables. If a fact does not fit, raise the budget. */
const BUDGETS: Readonly<Record<string, number>> = {
  'README.md': 950,
  'docs/README.md': 500,
  'docs/concepts.md': 850,
  'docs/guide/classic.md': 900,
  'docs/guide/maelstrom.md': 1100,
  'docs/guide/protocols.md': 2100,
  'docs/guide/services.md': 1300,
  'docs/guide/your-application.md': 1200,
  'docs/guide/your-cluster.md': 2500,
  'docs/reference/baseline.md': 1200,
  'docs/reference/benchmarks.md': 5650,
  'docs/reference/commands.md': 400,
  'docs/reference/explore.md': 1600,
  'docs/reference/grade.md': 1200,
  'docs/reference/failures.md': 3000,
  'docs/reference/grading.md': 2900,
  'docs/reference/histories.md': 4400,
  'docs/reference/hosts.md': 2500,
  'docs/reference/init.md': 2000,
  'docs/reference/installation.md': 800,
  'docs/reference/library.md': 1450,
  'docs/reference/limits.md': 1000,
  'docs/reference/programs.md': 1900,
  'docs/reference/protocols.md': 1400,
  'docs/reference/race.md': 4700,
  'docs/reference/rounds.md': 1850,
  'docs/reference/actions.md': 700,
  'docs/reference/runs.md': 1500,
  'docs/reference/scenarios.md': 1600,
  'docs/reference/services.md': 2100,
  'docs/reference/workloads.md': 2450,
  'docs/store/client.md': 1800,
  'docs/store/cluster.md': 1100,
  'docs/store/consistency.md': 1700,
  'docs/store/http-api.md': 1000,
  'docs/store/operations.md': 3900,
  'docs/store/settings.md': 1500,
  'docs/store/transactions.md': 1700,
};
const INTERNALS_BUDGET = 3000;

/** Counts as `wc -w` does, so examples and the bars of tables are included. */
function countWords(text: string): number {
  return text.match(/\S+/g)?.length ?? 0;
}

test('every page has a budget of words, and stays within it', (t) => {
  const excesses = pages.flatMap((path) => {
    const budget = BUDGETS[path] ?? (path.startsWith('docs/internals/') ? INTERNALS_BUDGET : 0);
    const words = countWords(readPage(path).replace(REGION, ''));
    return words > budget ? [`${path} has ${words} words, and a budget of ${budget}`] : [];
  });
  t.deepEqual(excesses, []);
});

test('the manual has at most 45 pages and 105 000 words, with its generated tables', (t) => {
  const manual = pages.filter((path) => path.startsWith('docs/'));
  const words = countWords(manual.map(readPage).join('\n'));
  t.true(manual.length > 0 && manual.length <= 45, `${manual.length} pages`);
  t.true(words <= 105_000, `${words} words`);
});

test('the README has at most 120 lines', (t) => {
  t.true(readPage('README.md').trimEnd().split('\n').length <= 120);
});
