import { applicationCommand } from '../../base/os/home.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { DEFAULT_SEED } from '../../runner/open/parse/testcase.ts';
import {
  allowLostKeysFlag,
  DEFAULT_OUT,
  defineCommand,
  formatExamples,
  listArgument,
  snapshotFlag,
  switchFlag,
  textFlag,
  textFlagWithDefault,
  variationFlags,
} from '../flags.ts';
import { parseSeed } from '../parse-number.ts';
import { parseVariation } from '../parse-set.ts';
import { askProducts } from '../product.ts';

/** The default command: simulates and checks testcases. `--live` runs them on real processes too. */
export const runCommand = defineCommand({
  command: 'run [testcases..]',
  describe: 'run testcases, and check the results; the default command',
  builder: (parser) =>
    parser
      .positional('testcases', listArgument('testcase files, or folders of them'))
      .option('seed', textFlag('random seed, 0 to 2^53 - 1', `the file's or ${DEFAULT_SEED}`))
      .options(variationFlags)
      // The first page must fit one screen. A run that loses keys names this flag, and so does the help of `sweep`.
      .option('allow-lost-keys', { ...allowLostKeysFlag, hidden: true })
      .option('out', textFlagWithDefault('output folder for <testcase>/<seed>/', DEFAULT_OUT))
      .option('quiet', switchFlag('print failures only'))
      .option('trace', switchFlag('write each event to trace.ndjson'))
      .option('report', switchFlag('write report.html for each run'))
      .option('snapshot', snapshotFlag)
      // `grade` prints this flag for a failing run of a solution.
      .option('debug', { ...textFlag('open a solution in gdb or lldb: network or framework'), hidden: true })
      .option('live', switchFlag('compare with real processes'))
      .epilogue(formatExamples(['testcases/read.conf', 'run one testcase, or all in a folder'])),
  run: async ({ testcases = [], seed, out, ...others }, products) => {
    if (testcases.length === 0)
      throw badUsage(`missing argument: testcase files, or folders of them\n${formatFirstSteps()}`);
    const flags = {
      ...others,
      paths: testcases,
      seed: seed === undefined ? undefined : parseSeed(seed),
      ...parseVariation(others),
      outFolder: out,
    };
    const status = await askProducts(products, ({ run }) => run?.(flags, products));
    if (status !== undefined) return status;
    if (flags.live || flags.debug !== undefined)
      throw badUsage(`this build cannot do ${flags.live ? '--live' : '--debug'}; leave it out`);
    return (await import('../run-files.ts')).runFiles(flags, products);
  },
});

/** Formats the getting-started hint shown when no testcase is given. */
function formatFirstSteps(): string {
  const program = applicationCommand();
  return [
    'To begin with:',
    `  ${program} read.conf`,
    '      run a testcase on a simulated network',
    `  ${program} play read.conf`,
    '      watch the same run in a browser',
    `  ${program} grade`,
    '      grade the seven classic testcases under many seeds',
    `  ${program} store cluster`,
    '      start a cluster of five nodes on this machine',
    `  ${program} init`,
    '      write a scenario for your own store or application in this folder',
    `More commands: ${program} --help`,
  ].join('\n');
}
