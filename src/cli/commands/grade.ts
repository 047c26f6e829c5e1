import type { Argv } from 'yargs';
import { countSeeds } from '../../sweep/seed-range.ts';
import { parseSeed, parseSeeds } from '../parse-number.ts';
import { badUsage } from '../user-error.ts';
import type { GlobalFlags } from './flags.ts';
import { DEFAULT_OUT, defineCommand, switchFlag, textFlag, textFlagWithDefault } from './flags.ts';

const declareFlags = (parser: Argv<GlobalFlags>) =>
  parser
    .positional('testcases', {
      type: 'string',
      array: true,
      describe: 'testcase files, or folders of them; the bundled ones if not given',
    })
    .option('seeds', textFlagWithDefault('range of seeds like 1..1000, or their number', '100'))
    .option('from', textFlag('first seed, if --seeds is a number; 1 if not given'))
    .option('out', textFlagWithDefault('folder for the files of failing runs', DEFAULT_OUT))
    .option('json', switchFlag('print JSON'))
    .option('log', textFlag('grade this dbg.log, or all logs below a folder, and run nothing'))
    .option('as', textFlag('with --log: testcase of the log, if its name or folder does not contain it'))
    .option('nodes', textFlag('with --log: number of nodes in the assignment; 10 if not given'))
    .option('csv', switchFlag('with --log: print a table for spreadsheets'))
    .option('strict', switchFlag('with --log: give no partial credit, as for simulated runs'))
    .example('$0 grade', 'grade the classic testcases under 100 seeds each')
    .example('$0 grade testcases/read.conf --seeds 1..1000', 'grade one testcase under more seeds')
    .example('$0 grade --log dbg.log --as read', 'grade a log that another program wrote')
    .example('$0 grade --log class --csv', 'grade the logs of a class');

/**
 * The `grade` command: scores classic (`*.conf`) testcases under many seeds or, with `--log`, scores logs
 * written by another program. See docs/grading.md.
 */
export const gradeCommand = defineCommand({
  command: 'grade [testcases..]',
  describe: 'grade testcases from their logs, under many seeds',
  builder: declareFlags,
  run: async ({ testcases = [], seeds, from, out, json, log, csv, as, nodes, strict, color }) => {
    const range = parseSeeds(seeds);
    if (from !== undefined && seeds.includes('..'))
      throw badUsage(`--seeds ${seeds} names the first seed already; leave --from out`);
    const firstSeed = from === undefined ? range.from : parseSeed(from, '--from');
    const seedCount = countSeeds(range);
    if (!Number.isSafeInteger(firstSeed + seedCount - 1))
      throw badUsage(`--from ${firstSeed} with --seeds ${seedCount} goes beyond the largest seed, 2^53 - 1`);
    if (log !== undefined) {
      if (testcases.length > 0) throw badUsage('--log grades logs; give no testcases with it');
      if (json && csv) throw badUsage('--json and --csv are two forms of the same; give one');
      const { gradeSubmissions } = await import('../grade/grade-log.ts');
      return gradeSubmissions({ log, as, nodes, strict, format: chooseFormat({ json, csv }), colour: color });
    }
    const [logOnlyFlag] =
      Object.entries({ as, nodes, csv, strict }).find(([, value]) => Boolean(value)) ?? [];
    if (logOnlyFlag !== undefined) throw badUsage(`--${logOnlyFlag} goes with --log`);
    const { grade } = await import('../grade/grade.ts');
    return grade({ paths: testcases, firstSeed, seedCount, out, json, colour: color });
  },
});

function chooseFormat({
  json,
  csv,
}: {
  readonly json: boolean;
  readonly csv: boolean;
}): 'json' | 'csv' | 'text' {
  if (json) return 'json';
  return csv ? 'csv' : 'text';
}
