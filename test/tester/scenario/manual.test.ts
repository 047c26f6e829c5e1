import test from 'ava';
import { createFileSchema } from '../../../src/runner/open/parse/scenario-file.ts';
import { MAX_HOST_COUNT } from '../../../src/scenario/file/cluster-fields.ts';
import { createOutline } from '../../../src/scenario/file/outline.ts';
import { TESTER_FIELDS } from '../../../src/tester/scenario/file/tester-fields.ts';
import { readScenarioFile } from '../../../src/tester/scenario/read.ts';
import { blocksIn } from '../../docs/markdown.ts';
import { pages, readPage } from '../../docs/pages.ts';

/** Names with which a scenario, or a part of one, begins; other YAML is a matter of other programs. */
const outline = createOutline(createFileSchema(MAX_HOST_COUNT, TESTER_FIELDS));
const FIELDS = outline.kind === 'object' ? outline.fields.map(({ name }) => name) : [];

test('scenarios in the docs load, and so do parts of them below a title', (t) => {
  const scenarios = pages.flatMap((path) =>
    blocksIn(readPage(path)).flatMap(({ language, text, line }) => {
      const [, first = ''] = /^([\w-]+):/m.exec(text) ?? [];
      return language === 'yaml' && FIELDS.includes(first) ? [{ text, place: `${path}:${line}` }] : [];
    }),
  );
  t.true(scenarios.length > 0);
  for (const { text, place } of scenarios) {
    const whole = /^title:/m.test(text) ? text : `title: A part\n${text}`;
    t.notThrows(() => readScenarioFile(whole, `${place}.yaml`).build(), place);
  }
});
