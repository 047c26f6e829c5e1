/**
 * One large run in a process of its own: `large-run.ts swim 1000 700`; prints what it took as JSON. With SWIM a group of any
 * size has the settings of thousands.
 */

import { playSimulation } from '../../src/runner/run/simulation.ts';
import { createRecorder } from '../../src/runner/run/trace.ts';
import { buildClassic } from '../../src/store/classic/conf/build.ts';
import { SWIM_SETTINGS } from '../../src/store/classic/conf/settings.ts';
import { parseClassic } from '../../src/store/classic/conf/testcase.ts';

const [, , detector, nodes, ticks] = process.argv;
const conf = parseClassic(`MAX_NNB: ${nodes}\nCRUD_TEST: READ\n`, 'bench.conf');
const classic = buildClassic(conf, 1);
const settings = detector === 'swim' ? SWIM_SETTINGS : classic.settings;
const recorder = createRecorder();
const before = process.cpuUsage();
const scenario = { ...classic, settings, endTick: Number(ticks) as typeof classic.endTick };
playSimulation(scenario, recorder);
const { user, system } = process.cpuUsage(before);
process.stdout.write(
  JSON.stringify({
    cpuSeconds: (user + system) / 1_000_000,
    peakMb: process.resourceUsage().maxRSS / 1024,
    ticks: scenario.endTick,
    digest: `${recorder.digest}`,
  }),
);
