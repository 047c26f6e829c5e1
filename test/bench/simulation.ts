import { simulate } from '../../src/runner/run/simulate.ts';
import { playSimulation } from '../../src/runner/run/simulation.ts';
import { TRACE_FORMAT } from '../../src/runner/run/trace.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { Recorder } from '../../src/sim/trace/recorder.ts';
import { buildClassic } from '../../src/store/classic/conf/build.ts';
import { parseClassic } from '../../src/store/classic/conf/testcase.ts';
import { cpuMillisOf, type Figure, median, mediansInTurn } from './measure.ts';

const ROUNDS = 41;
const WARM_UP = 200;
const SEED = 1;

/** Lets everything pass: neither fingerprints nor a digest are made. */
class Mute extends Recorder {
  override recordSent(): void {}
  override recordDropped(): void {}
  override recordReceived(): void {}
  override recordTimerFired(): void {}
  override recordDurable(): void {}
  override recordRare(): void {}
}

function scenarioOf(conf: string): Scenario {
  return buildClassic(parseClassic(conf, 'bench.conf'), SEED);
}

function warmMillisOf(run: () => unknown, warmUp: number): number {
  for (let nth = 0; nth < warmUp; nth += 1) run();
  return median(Array.from({ length: ROUNDS }, () => cpuMillisOf(run)));
}

/** Runs in this process once the engine has compiled what is hot. */
export function benchSimulation(): readonly Figure[] {
  const read = scenarioOf('MAX_NNB: 10\nCRUD_TEST: READ\n');
  const told = () => simulate(read);
  const warm = warmMillisOf(told, WARM_UP);
  const hundred = scenarioOf('MAX_NNB: 100\nCRUD_TEST: READ\n');
  const warmHundred = warmMillisOf(() => simulate(hundred), WARM_UP / 10);
  // From here on there are two sorts of recorders, which the engine tells apart at every event: both runs pay for it.
  const mute = () => playSimulation(read, new Mute(TRACE_FORMAT));
  for (let run = 0; run < WARM_UP; run += 1) mute();
  const [withDigest = 0, without = 0] = mediansInTurn(ROUNDS, [told, mute], cpuMillisOf);
  return [
    { what: 'read.conf, warm', value: warm, unit: 'ms', bar: 2.5 },
    { what: 'read testcase, 100 nodes, warm', value: warmHundred, unit: 'ms' },
    {
      what: 'share of the digest in it',
      value: (100 * (withDigest - without)) / withDigest,
      unit: '%',
      bar: 10,
    },
  ];
}
