import test from 'ava';
import { formatJUnit } from '../../../src/runner/report/sweep-junit.ts';
import type { SweepReport } from '../../../src/runner/report/sweep-result.ts';
import { PLAIN } from '../../../src/runner/report/terminal/paint.ts';
import { formatSweep } from '../../../src/runner/report/terminal/sweep.ts';
import { faultOfXml } from '../../cli/xml.ts';

const REPORT: SweepReport = {
  version: '1',
  seeds: { from: 1, to: 9 },
  ended: 'finished',
  left: 0,
  verdict: 'crashed',
  digest: '0'.repeat(16),
  testcases: [
    {
      testcase: 'a<b',
      file: 'a&b.yaml',
      runs: 9,
      held: 5,
      broken: 2,
      undecided: 1,
      crashed: 1,
      digest: '0'.repeat(16),
      groups: [
        { kind: 'crashed', failure: 'crash: "x" \u0000', count: 1, seeds: [4] },
        { kind: 'broken', failure: 'register: not <that>', count: 2, seeds: [1, 2] },
        { kind: 'undecided', failure: 'register: undecided', count: 1, seeds: [9] },
      ],
      vacuous: [{ claim: 'convergence', count: 3 }],
      unjudged: [],
      commandFor: (seed) => `run 'a&b.yaml' --seed ${seed}`,
    },
    {
      testcase: 'calm',
      file: 'c.yaml',
      runs: 9,
      held: 9,
      broken: 0,
      undecided: 0,
      crashed: 0,
      digest: '0'.repeat(16),
      groups: [],
      commandFor: String,
      vacuous: [{ claim: 'no-resurrection', count: 9 }],
      unjudged: ['no-resurrection'],
    },
    {
      testcase: 'never',
      file: 'n.yaml',
      runs: 0,
      held: 0,
      broken: 0,
      undecided: 0,
      crashed: 0,
      digest: '0'.repeat(16),
      groups: [],
      vacuous: [],
      unjudged: [],
      commandFor: String,
    },
  ],
};

test('a sweep is formatted as well-formed JUnit XML, whatever characters its names contain', (t) => {
  const xml = formatJUnit(REPORT, 61_500);
  t.is(faultOfXml(xml), undefined);
  t.regex(xml, /<testsuites name="orrery sweep" tests="7" failures="1" errors="1" skipped="3">/);
  t.regex(xml, /<testcase classname="a&lt;b" name="seeds that hold"\/>/);
  t.regex(xml, /<error message="1 of 9 seeds, first 4" type="crashed">run 'a&amp;b\.yaml' --seed 4<\/error>/);
  t.regex(xml, /<failure message="2 of 9 seeds, first 1, 2" type="broken">/);
  t.regex(xml, /name="crash: &quot;x&quot; \ufffd"/);
});

test('names of JUnit tests do not contain the number of seeds, which is a property', (t) => {
  const more = REPORT.testcases.map((of) => ({
    ...of,
    runs: of.runs * 2,
    held: of.held * 2,
    groups: of.groups.map((group) => ({ ...group, count: group.count * 2 })),
  }));
  const namesIn = (xml: string) => [...xml.matchAll(/<testcase .* name="([^"]*)"/g)].map(([, name]) => name);
  const xml = formatJUnit(REPORT, 61_500);
  t.is(namesIn(xml).length, 7);
  t.deepEqual(namesIn(xml), namesIn(formatJUnit({ ...REPORT, testcases: more }, 0)));
  for (const [name, value] of [
    ['version', '1'],
    ['time', '61\\.500'],
    ['digest', '0{16}'],
    ['runs', '9'],
    ['held', '5'],
  ])
    t.regex(xml, new RegExp(`<property name="${name}" value="${value}"/>`));
});

test('a claim that was vacuous under some seeds is distinguished from one that was vacuous under all', (t) => {
  const traces = { folder: 'out', resumeCommand: 'again', shrunkPaths: [] };
  const lines = formatSweep(REPORT, { runs: 1, elapsedMs: 1 }, traces, PLAIN);
  t.true(lines.includes('  –  a<b: convergence: nothing to check in 3 of 9 seeds'), lines.join('\n'));
  t.true(lines.includes('  ?  calm: no-resurrection: nothing to check in any of 9 seeds'));
  t.regex(
    formatJUnit(REPORT, 61_500),
    /name="no-resurrection"><skipped message="nothing to check in any of 9 seeds"\/>/,
  );
});

test('the XML check of these tests finds errors', (t) => {
  const xml = formatJUnit(REPORT, 61_500);
  for (const spoilt of [xml.replace('</testsuite>', ''), xml.replace('&lt;', '<'), xml.replace('&amp;', '&')])
    t.not(faultOfXml(spoilt), undefined);
});
