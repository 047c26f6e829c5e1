import { formatPercent, parseRatio } from '../../base/lib/ratio.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { DEFAULT_SEED, isScenarioFile, readLossyClassic } from './parse/testcase.ts';
import type { Testcase, TestcaseText } from './testcase.ts';
import { testcaseName } from './testcase-name.ts';

/** Parses a classic testcase to be run with `--loss`, or throws a `UserError` or `ScenarioError`. */
export function prepareLossyTestcase({ file, text }: TestcaseText, loss: string): Testcase {
  const probability = parseRatio(loss);
  if (probability === undefined)
    throw badUsage(
      `--loss is '${loss}'; allowed: a probability from 0 to 1 with at most six decimals, such as 0.1`,
    );
  if (isScenarioFile(file))
    throw badUsage(
      `${file}: --loss is for classic testcases, *.conf; in a scenario, add to faults: { at: 50, loss: ${formatPercent(probability)}, until: 300 }`,
    );
  const { build } = readLossyClassic(text, file, probability);
  return {
    file,
    loss,
    name: testcaseName(file),
    kind: build().grading === undefined ? 'scenario' : 'classic',
    seed: DEFAULT_SEED,
    build,
    source: { file, text, loss },
  };
}
