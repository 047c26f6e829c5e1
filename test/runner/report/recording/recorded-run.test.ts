import test from 'ava';
import { recordRun } from '../../../../src/runner/explain/recording.ts';
import { describeRecording } from '../../../../src/runner/report/recording/describe-recording.ts';
import { formatRecordedRun, parseRecordedRun } from '../../../../src/runner/report/recording/recorded-run.ts';
import { describeEvent } from '../../../../src/runner/run/trace.ts';
import { staleRead } from '../../explain/counterexample.ts';

const recording = recordRun(staleRead());
const described = describeRecording(recording, 'title: a run');

test('a recorded run is the same after formatting and parsing, also with operations that never end', (t) => {
  const { operations } = described.playback;
  const endless = {
    ...described,
    playback: {
      ...described.playback,
      operations: operations.map((bar) => ({ ...bar, to: Number.POSITIVE_INFINITY })),
    },
  };
  for (const run of [described, endless]) {
    const json = formatRecordedRun(run);
    const { playback, textOf } = parseRecordedRun(json);
    t.deepEqual([playback.log, textOf], [run.playback.log, run.textOf]);
    t.is(playback.operations[0]?.to, run.playback.operations[0]?.to);
    t.is(formatRecordedRun(parseRecordedRun(json)), json);
  }
});

test('a recorded run has the text of every event, and explains its failure', (t) => {
  const { texts, textOf, findings, stories } = described;
  for (const [at, event] of recording.events.entries()) t.is(texts[textOf[at] ?? -1], describeEvent(event));
  t.regex(findings.findings[0]?.what ?? '', /^A read of .* returned/);
  t.true((stories[0]?.lines.length ?? 0) > 5);
});
