import test from 'ava';
import { filesUnder } from '../tidy/repository.ts';
import { deadLinks } from './dead-links.ts';
import { linksIn } from './markdown.ts';
import { pages, readPage } from './pages.ts';

for (const path of pages) {
  test(`every link of ${path} leads to a file and heading that exist`, (t) => {
    t.deepEqual(deadLinks(path, readPage(path)), []);
  });
}

const otherFiles = [
  'CHANGELOG.md',
  ...['src', 'test', 'testcases', 'docker'].flatMap((folder) => filesUnder(folder)),
];

test('every link of the changelog and of the READMEs in the source leads somewhere', (t) => {
  const readmes = otherFiles.filter((path) => path.endsWith('.md'));
  t.true(readmes.includes('src/README.md'));
  t.deepEqual(
    readmes.flatMap((path) => deadLinks(path, readPage(path))),
    [],
  );
});

test('every page that a message, a comment or a testcase names exists', (t) => {
  const mentions = otherFiles
    .filter((path) => /\.(ts|vue|[ch]|md|yaml)$/.test(path) && !path.startsWith('test/docs/'))
    .flatMap(
      (path) =>
        readPage(path).match(/(?<![\w/])docs\/((guide|reference|store|internals)\/)?[\w-]+\.md(#[\w-]+)?/g) ??
        [],
    );
  t.true(mentions.length > 0);
  t.deepEqual(deadLinks('README.md', mentions.map((target) => `[](${target})`).join('\n')), []);
});

test('every page of docs is linked from the index', (t) => {
  const linked = linksIn(readPage('docs/README.md')).map(({ target }) => `docs/${target.split('#')[0]}`);
  t.deepEqual(
    pages.filter((path) => !path.endsWith('README.md') && !linked.includes(path)),
    [],
  );
});

test('a link to a missing file or heading is found when planted', (t) => {
  const page =
    '# A page\n\n## A `part`\n\n[a](#a-part) [b](#no-part) [c](docs/nothing.md)\n```\n[d](no.md)\n```\n';
  t.deepEqual(deadLinks('README.md', page), [
    'README.md:5 #no-part: README.md has no such heading',
    'README.md:5 docs/nothing.md: there is no docs/nothing.md',
  ]);
});
