import { badUsage } from '../../base/os/user-error.ts';
import { parseSeedRange } from '../../runner/search/sweep/bounds.ts';
import { countSeeds } from '../../runner/search/sweep/seed-range.ts';
import { DEFAULT_OUT, defineCommand, switchFlag, textFlag, textFlagWithDefault } from '../flags.ts';
import { parseSeed } from '../parse-number.ts';

/**
 * The `grade` command: scores classic (`*.conf`) testcases under many seeds or, with `--log`, scores logs
 * written by another program. See docs/reference/grading.md.
 */
export const gradeCommand = defineCommand({
  command: 'grade [testcases..]',
  describe: 'grade testcases from their logs, under many seeds',
  builder: (parser) =>
    parser
      .positional('testcases', {
        type: 'string',
        array: true,
        describe: 'testcase files, or folders of them; the bundled ones if not given',
      })
      .option('seeds', textFlagWithDefault('range of seeds like 1..1000, or a count', '100'))
      .option('from', textFlag('first seed, if --seeds is a number; 1 if not given'))
      .option('out', textFlagWithDefault('folder for the files of failing runs', DEFAULT_OUT))
      .option('json', switchFlag('print JSON'))
      .option('log', textFlag('grade this dbg.log, or all logs below a folder, and run nothing'))
      .option('as', textFlag('with --log: testcase of the log, if its name or folder does not contain it'))
      .option('nodes', textFlag('with --log: number of nodes in the assignment; 10 if not given'))
      .option('csv', switchFlag('with --log: print a table for spreadsheets'))
      .option('strict', switchFlag('with --log: give all or no points for each criterion'))
      .example('$0 grade', 'grade the classic testcases under 100 seeds each')
      .example('$0 grade testcases/read.conf --seeds 1..1000', 'grade one testcase under more seeds')
      .example('$0 grade --log dbg.log --as read', 'grade a log that another program wrote')
      .example('$0 grade --log class --csv', 'grade the logs of a class'),
  run: async ({ testcases = [], seeds, from, out, json, log, csv, as, nodes, strict, color }) => {
    const seedOptions = parseSeedFlags(seeds, from);
    if (log !== undefined) {
      if (testcases.length > 0) throw badUsage('--log grades logs; give no testcases with it');
      const format = chooseFormat({ json, csv });
      const { gradeSubmissions } = await import('../grade/grade-submissions.ts');
      return gradeSubmissions({ path: log, testcase: as, nodes, strict, format, color });
    }
    rejectLogOnlyFlags({ as, nodes, csv, strict });
    const { grade } = await import('../grade/grade.ts');
    return grade({ paths: testcases, ...seedOptions, outFolder: out, json, color });
  },
});

function rejectLogOnlyFlags(flags: Record<string, string | boolean | undefined>): void {
  for (const [name, value] of Object.entries(flags)) if (value) throw badUsage(`--${name} goes with --log`);
}

function parseSeedFlags(seeds: string, from: string | undefined): { firstSeed: number; seedCount: number } {
  const range = parseSeedRange(seeds);
  if (from !== undefined && seeds.includes('..'))
    throw badUsage(`--from cannot be combined with a range, --seeds ${seeds}; leave --from out`);
  const firstSeed = from === undefined ? range.from : parseSeed(from, '--from');
  const seedCount = countSeeds(range);
  if (!Number.isSafeInteger(firstSeed + seedCount - 1))
    throw badUsage(`--from ${firstSeed} with --seeds ${seedCount} goes beyond the largest seed, 2^53 - 1`);
  return { firstSeed, seedCount };
}

function chooseFormat({ json, csv }: Record<'json' | 'csv', boolean>): 'json' | 'csv' | 'text' {
  if (json && csv) throw badUsage('--json and --csv exclude each other; leave one out');
  if (json) return 'json';
  return csv ? 'csv' : 'text';
}
