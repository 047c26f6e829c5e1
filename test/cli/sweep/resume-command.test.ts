import test from 'ava';
import { formatResumeCommand, type SweepFlags } from '../../../src/cli/sweep/flags.ts';

const DEFAULT_FLAGS: SweepFlags = {
  paths: ['a.yaml'],
  seeds: undefined,
  queueUrl: undefined,
  workers: 2,
  timeLimitMs: undefined,
  runTimeoutMs: 20 * 60_000,
  outFolder: 'out',
  resume: false,
  shrink: false,
  json: false,
  junit: undefined,
  color: undefined,
};

/** Returns the part of the command between the testcase and `--resume`. */
function formatFlags(flags: Partial<SweepFlags>): string | undefined {
  return / sweep a\.yaml (.*) --resume$/.exec(
    formatResumeCommand({ ...DEFAULT_FLAGS, ...flags }, DEFAULT_FLAGS),
  )?.[1];
}

test('the resume command leaves out settings that have their default', (t) => {
  t.is(formatFlags({}), '--workers 2');
  t.is(formatFlags({ queueUrl: 'redis://host', shrink: true }), '--queue redis://host');
});

test('the resume command keeps the timeout of a run and the time limit exactly', (t) => {
  t.is(formatFlags({ runTimeoutMs: 90_000 }), '--workers 2 --patience 90s');
  t.is(formatFlags({ runTimeoutMs: 250 }), '--workers 2 --patience 250ms');
  t.is(formatFlags({ timeLimitMs: 1_500 }), '--time 1500ms --workers 2');
});

test('the resume command keeps --shrink, and --no-shrink with a queue', (t) => {
  t.is(formatFlags({ shrink: true }), '--workers 2 --shrink');
  t.is(formatFlags({ queueUrl: 'redis://host', shrink: false }), '--queue redis://host --no-shrink');
});

test('the resume command keeps --color and --no-color', (t) => {
  t.is(formatFlags({ color: true }), '--workers 2 --color');
  t.is(formatFlags({ color: false }), '--workers 2 --no-color');
});
