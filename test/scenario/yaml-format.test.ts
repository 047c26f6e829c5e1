import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import * as fc from 'fast-check';
import { formatScenario } from '../../src/runner/open/parse/format-scenario.ts';
import { parseScenario } from '../../src/runner/open/parse/scenario-file.ts';
import { buildScenario } from '../../src/scenario/build.ts';
import { buildClassic } from '../../src/store/classic/conf/build.ts';
import { parseClassic } from '../../src/store/classic/conf/testcase.ts';
import { isOfTester } from '../determinism/declare-scenarios.ts';
import { IS_SOAK } from '../soak.ts';
import { filesUnder, repositoryRoot } from '../tidy/repository.ts';
import { anyScenario } from './any-scenario.ts';
import { assertSame } from './assert-same.ts';
import { checkShelf, readBack, SHELF } from './read-back.ts';

test('any scenario is read back as it was written', async (t) => {
  await fc.assert(
    fc.property(anyScenario, (scenario) => {
      assertSame(t, readBack(scenario), scenario);
    }),
    { seed: 1, numRuns: 100 },
  );
});

test('whatever a swarm draws is read back as it was written', (t) => {
  const swarm = parseScenario('title: a swarm\nswarm: { majority: false }\n', 'x.yaml');
  for (let seed = 0; seed < (IS_SOAK ? 50 : 15); seed += 1) {
    const scenario = buildScenario(swarm, seed);
    assertSame(t, readBack(scenario), scenario);
  }
});

test('the classic testcases are read back as they were written, but as YAML without the check of their state', (t) => {
  for (const file of filesUnder('testcases').filter((path) => path.endsWith('.conf'))) {
    const scenario = buildClassic(parseClassic(readFileSync(join(repositoryRoot, file), 'utf8'), file), 1);
    assertSame(t, readBack(scenario), scenario, file);
  }
});

test('a scenario whose acts were thinned out is read back as it was written', (t) => {
  const whole = buildScenario(parseScenario('title: a swarm\nswarm: true\n', 'x.yaml'), 7);
  for (let left = 0; left < whole.acts.length; left += 1) {
    const thin = { ...whole, acts: whole.acts.filter((_, index) => index !== left) };
    assertSame(t, readBack(thin), thin);
  }
});

test('a fault and its end are written as one entry', (t) => {
  const text =
    'title: a\nfaults:\n  - { at: 100, crash: n2, until: 300 }\n  - { at: 150, loss: 5%, from: n1, until: 250 }\nend: 900\n';
  const written = formatScenario(buildScenario(parseScenario(text, 'x.yaml'), 1));
  t.true(
    written.includes(
      '  - { at: 100, crash: n2, until: 300 }\n  - { at: 150, loss: 5%, from: n1, until: 250 }\n',
    ),
    written,
  );
});

test('every scenario of the shelf is right, and read back as it was written', (t) => {
  checkShelf(
    t,
    SHELF.filter((file) => !isOfTester(file)),
  );
});
