import { type Json, tryParseJson } from '../../base/lib/json.ts';
import { requireShallow } from '../../base/lib/limits.ts';
import { ISOLATION_LEVELS } from '../../base/model/guarantees.ts';
import { badUsage, withinLimits } from '../../base/os/user-error.ts';
import type { ModelName } from '../../check/judge-model.ts';
import { STANDARD_INPUT } from '../arguments.ts';
import { defineCommand, formatExamples, listArgument, switchFlag, textFlag } from '../flags.ts';
import { parseConsistencyModels } from '../parse-levels.ts';

/** Repeats `modelNames`, so that `--help` need not load the checkers. A test keeps the two in sync. */
export const MODELS = [
  'register',
  'cas-register',
  'kv',
  'multi-register',
  'mutex',
  'owner-mutex',
  'reentrant-mutex',
  'counter',
  'linearizable-counter',
  'set',
  'set-full',
  'g-set',
  'linearizable-set',
  'total-queue',
  'fifo-queue',
  'unordered-queue',
  'bank',
  'overdraft-bank',
  'list-append',
  'rw-register',
  'sequential',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'echo',
  'unique-ids',
  'broadcast',
  'g-counter',
  'pn-counter',
  'kafka',
] as const satisfies readonly ModelName[];

/** The `check` command: checks histories of client operations recorded from another system. */
export const checkCommand = defineCommand({
  command: 'check [history..]',
  describe: 'check recorded histories for linearizability and lost data',
  builder: (parser) =>
    parser
      .positional('history', listArgument('files, folders of them, or - for the standard input'))
      .option('model', {
        choices: MODELS,
        requiresArg: true,
        describe: 'kind of object that was tested; guessed from the operations if not given',
      })
      .option('initial', textFlag('value before the first write; for registers, nothing or 0 if not given'))
      .option('initial-from-reads', switchFlag("take each register's initial value from its first read"))
      .option('absent', {
        type: 'string',
        describe: 'value that a get returns for a missing key, such as ""',
      })
      .option('sort-by-time', switchFlag('order events by their times instead of their lines'))
      .option('independent', {
        type: 'boolean',
        describe: 'treat values as [key, value] pairs; detected from the calls if not given',
      })
      .option('strict-cas', {
        type: 'boolean',
        describe: 'treat a failed cas as a read of another value; on for Jepsen logs',
      })
      .option('nil-is-unknown', switchFlag('treat a read of nil as one without a result, as Knossos does'))
      .option('fail-is-unknown', switchFlag('treat a failed operation as one that may have happened'))
      .option('text-is-number', switchFlag('treat the text "4" and the number 4 as the same value'))
      .option('isolation', {
        choices: ISOLATION_LEVELS,
        requiresArg: true,
        describe: 'isolation level of transactions; strict-serializable if not given',
      })
      .option('consistency-models', textFlag('isolation levels as in Elle, separated by commas'))
      .conflicts('isolation', 'consistency-models')
      .option('merge', {
        type: 'boolean',
        describe: 'merge all files into one history by time; detected if not given',
      })
      .option('report', textFlag('write an HTML report with a diagram to this file'))
      .option('json', switchFlag('print JSON'))
      .epilogue(
        formatExamples(
          ['check history.edn', 'check a Jepsen history'],
          ['check store/etcd/latest --report check.html', 'check the latest Jepsen run, and draw a diagram'],
          ['check histories --json', 'check every history in a folder'],
        ),
      )
      .epilogue(
        [
          '\nFormats: JSON (one object per line, or a list), EDN, Jepsen logs and history.txt, CSV. An event:',
          '  {"type":"invoke","process":0,"f":"write","key":"x","value":1}',
          'type is invoke, ok, fail or info. docs/reference/histories.md has examples of all formats and models.',
          'Exit status: 0 passed, 1 failed, 2 undecided, 3 not a history, 64 bad usage.',
        ].join('\n'),
      ),
  run: async ({ history = [], initial, absent, report, consistencyModels, ...flags }) => {
    // Before parsing, each `-` was replaced with `STANDARD_INPUT`, since yargs would have dropped it.
    const paths = history.map((path) => (path === STANDARD_INPUT ? '-' : path));
    if (paths.length === 0)
      throw badUsage('missing argument: history files, folders, or - for the standard input');
    const { check } = await import('../check/check.ts');
    const values = { initial: parseJsonOrText(initial), absent: parseJsonOrText(absent) };
    const isolation =
      consistencyModels === undefined ? flags.isolation : parseConsistencyModels(consistencyModels);
    return check({ ...flags, ...values, isolation, paths, reportPath: report });
  },
});

function parseJsonOrText(text: string | undefined): Json | undefined {
  if (text === undefined) return undefined;
  const value = tryParseJson(text) as Json | undefined;
  withinLimits('the value of a flag', () => requireShallow(value));
  return value === undefined ? text : value;
}
