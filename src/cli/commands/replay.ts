import { parseInteger } from '../../base/os/parse-number.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { defineCommand, formatExamples, textFlag, textFlagWithDefault, variationFlags } from '../flags.ts';
import { parseSeed } from '../parse-number.ts';
import { parseVariation } from '../parse-set.ts';
import { askProducts, claimRun } from '../product.ts';
import type { ReplayOptions } from '../replay/replay.ts';

const MAX_STEP = 10_000;

/** The `replay` command: prints the events of a simulated run, or of a real node's recorded inputs. */
export const replayCommand = defineCommand({
  command: 'replay [run]',
  describe: 'step through the events of a run, or print them',
  builder: (parser) =>
    parser
      .positional('run', {
        type: 'string',
        describe: 'folder of a run, testcase file, or flight record (.rec)',
      })
      .option('seed', textFlag('random seed', 'seed of the run or testcase'))
      .options(variationFlags)
      .option('from', textFlagWithDefault('first tick to show', '0'))
      .option('until', textFlag('last tick to show', 'end of the run'))
      .option('node', textFlag('show only this node or host, such as n3 or shop1, and its final state'))
      .option('kind', textFlag('kinds of events or messages to show, such as sent,dropped,gossip'))
      .option('key', textFlag('show only the events of this key'))
      .option('step', textFlag('services: stop at this step of the explanation, instead of --until'))
      .option('checker', textFlag('checker whose explanation --step refers to', 'the first that fails'))
      .option('exec', textFlag('services: shell command to run on the host at that moment'))
      .option('save', textFlag('services: folder for the files and core dumps of the host at that moment'))
      .epilogue(
        formatExamples(
          ['replay testcases/read.conf --from 150 --until 152 --key 0FsU9', 'show one operation'],
          ['replay out/read/1 --node n3 --kind noted,host-crashed', 'show what happened to one node'],
          ['replay orrery.yaml --until 4850 --node db2 --exec ls', 'run a command on a host'],
          ['replay n3.1.rec --node n3', 'replay what a real node recorded'],
        ),
      ),
  run: async ({ run, seed, from, until, kind, step, ...others }, products) => {
    if (run === undefined)
      throw badUsage('missing argument: the folder of a run, a testcase file, or a flight record');
    const parseTick = (text: string, flag: string) => parseInteger(text, flag, 0, Number.MAX_SAFE_INTEGER);
    const options = {
      ...others,
      target: run,
      ...parseVariation(others),
      seed: seed === undefined ? undefined : parseSeed(seed),
      from: parseTick(from, '--from'),
      until: until === undefined ? undefined : parseTick(until, '--until'),
      step: step === undefined ? undefined : parseInteger(step, '--step', 1, MAX_STEP),
      kinds: kind?.split(','),
    };
    checkFilters(options);
    const status = await askProducts(products, ({ replay }) => replay?.(options));
    if (status !== undefined) return status;
    const [opened, own] = await claimRun(products, options);
    return (own.replay ?? (await import('../replay/replay.ts')).replay)(opened, options);
  },
});

function checkFilters({ from, until, step, checker }: ReplayOptions): void {
  if (step !== undefined && until !== undefined)
    throw badUsage('--step and --until both name a moment; give only one of them');
  if (step === undefined && checker !== undefined)
    throw badUsage('--checker chooses the story for --step; add --step, or leave it out');
  if (until !== undefined && until < from)
    throw badUsage(`--until is ${until}; it must be at least --from (${from})`);
}
