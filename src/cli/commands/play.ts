import { parseInteger } from '../../base/os/parse-number.ts';
import { defineCommand, formatExamples, textFlag, textFlagWithDefault, variationFlags } from '../flags.ts';
import { parseSeed } from '../parse-number.ts';
import { parseVariation } from '../parse-set.ts';
import { parseChanges } from '../play/parse-changes.ts';
import { claimRun } from '../product.ts';

const MAX_PORT = 65_535;

/** The `play` command: serves the simulation player, a web page for stepping through a run. */
export const playCommand = defineCommand({
  command: 'play [run]',
  describe: 'watch a run in a browser, and change what happens in it',
  builder: (parser) =>
    parser
      .positional('run', { type: 'string', describe: 'testcase file, or folder of a run' })
      .option('seed', textFlag('random seed', 'seed of the run or testcase'))
      .options(variationFlags)
      .option('change', textFlag('fault to add to the run, as JSON, or a list of them'))
      .option('port', textFlagWithDefault('port of the page on 127.0.0.1; 0: any free port', '0'))
      .epilogue(
        formatExamples(
          ['play testcases/read.conf', 'watch a run step by step, forwards and backwards'],
          [`play testcases/read.conf --change '{"at":40,"crash":"n3"}'`, 'see what one more crash changes'],
          ['play out/read/1', 'watch a saved run, and check that it reproduces'],
        ),
      ),
  run: async ({ run, seed, change, port, ...others }, products) => {
    const options = {
      ...parseVariation(others),
      seed: seed === undefined ? undefined : parseSeed(seed),
      changes: change === undefined ? [] : parseChanges(change),
      port: parseInteger(port, '--port', 0, MAX_PORT),
    };
    const [opened, own] = run === undefined ? [] : await claimRun(products, { ...options, target: run });
    if (opened && own?.play) return own.play(opened, options);
    return (await import('../play/play-in-browser.ts')).playInBrowser(opened, options);
  },
});
