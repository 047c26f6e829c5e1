import { formatPercent, parseRatio } from '../../base/lib/ratio.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { buildLossy } from '../../store/course/conf/lossy.ts';
import { parseClassic } from '../../store/course/conf/testcase.ts';
import { DEFAULT_SEED, isScenarioFile } from './parse/testcase.ts';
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
  const classic = parseClassic(text, file);
  return {
    file,
    loss,
    name: testcaseName(file),
    kind: classic.crud === undefined ? 'classic' : 'scenario',
    seed: DEFAULT_SEED,
    build: (seed) => buildLossy(classic, probability, seed),
    source: { file, text, loss },
  };
}
