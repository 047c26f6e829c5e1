import test from 'ava';
import { chooseRowToExplain, type Recording, recordRun } from '../../../../src/runner/explain/recording.ts';
import { explainFailure } from '../../../../src/runner/explain/story.ts';
import { formatPage, type ReportContent } from '../../../../src/runner/report/html/page.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';
import type { Action } from '../../../../src/sim/acts/act.ts';
import { staleRead } from '../../explain/counterexample.ts';

const HOSTILE = `</script><script>alert(1)</script><img src=x onerror='a"b'>&\u2028`;

/** The stale read again, with a key and values that would like to be part of the page. */
function hostileRun(): Scenario {
  const scenario = staleRead();
  const acts = scenario.acts.map((act) => {
    if (act.kind !== 'request') return act;
    const { operation } = act;
    const key = `${operation.key}${HOSTILE}`;
    const spoiled =
      'value' in operation ? { ...operation, key, value: operation.value + HOSTILE } : { ...operation, key };
    return { ...act, operation: spoiled } as typeof act & Action;
  });
  return { ...scenario, title: HOSTILE, remarks: [HOSTILE], acts };
}

function contentOf(recording: Recording): ReportContent {
  const { scenario, judged, digest } = recording;
  const row = chooseRowToExplain(judged);
  const story = row?.witness === undefined ? undefined : explainFailure(recording, row, row.witness);
  return {
    ...{
      testcase: HOSTILE,
      file: HOSTILE,
      title: scenario.title,
      purpose: HOSTILE,
      source: HOSTILE,
      seed: 1,
      version: '0',
      digest,
    },
    verdict: 'broken',
    points: '',
    rows: judged.rows.map((one) => ({
      ...one,
      claim: one.checker,
      found: one.verdict,
      why: one.witness?.why ?? '',
    })),
    remarks: scenario.remarks,
    headline: HOSTILE,
    story,
    odds: {
      odds: [
        { tick: 0, failed: 0, futures: 4 },
        { tick: 9, failed: 4, futures: 4 },
      ],
      rise: undefined,
      remark: HOSTILE,
    },
    command: HOSTILE,
    playCommand: HOSTILE,
    encodedRun: 'AAAA',
  };
}

const parts = { script: 'const a = "</script>";', hashOf: (text: string) => `${text.length}` };
const recording = recordRun(hostileRun());
const page = formatPage(contentOf(recording), parts);

test('keys, values, titles and commands are escaped in the page', (t) => {
  t.false(page.includes('<img'));
  t.is(page.match(/<script/g)?.length, 3);
  t.is(page.match(/<\/script/g)?.length, 3);
  t.false(page.includes(" onerror='"));
  t.false(page.slice(page.indexOf('id="about"')).includes('\u2028'));
});

test('the page loads nothing, and its policy allows only its own script', (t) => {
  t.regex(
    page,
    /Content-Security-Policy" content="default-src 'none'; script-src 'sha256-\d+'; style-src 'sha256-\d+'/,
  );
  t.false(/<[a-z][^>]*\s(src|href|style|on\w+)=|url\(|@import|unsafe-/.test(page));
});

test('the summary has all verdicts and the explanation, for readers without scripts and for paper', (t) => {
  const { rows, story } = contentOf(recording);
  for (const { claim } of rows) t.true(page.includes(`<td>${claim}</td>`), claim);
  t.true((story?.lines.length ?? 0) > 5);
  t.is(page.match(/<li class="\w*"><span class="faint">tick \d/g)?.length, story?.lines.length);
});

test('a run that is too long for a page is summarized, with the command that shows it', (t) => {
  const short = formatPage(
    { ...contentOf(recording), encodedRun: '', playCommand: 'orrery play <long>' },
    parts,
  );
  t.notRegex(short, /<script/);
  t.regex(short, /too long .*<code>orrery play &lt;long&gt;<\/code>/);
});

test('the same run gives the same page, to the byte', (t) => {
  t.true(formatPage(contentOf(recordRun(hostileRun())), parts) === page);
});
