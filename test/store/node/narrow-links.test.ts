/**
 * A swarm with narrow links, large values and slow nodes. Watchers and readers fetch values that were written while the
 * links were wide, beside small writes by consensus. A scenario file can draw neither widths nor sizes.
 */
import test from 'ava';
import { Dice, openStream } from '../../../src/base/lib/random.ts';
import { isDefiniteAnswer } from '../../../src/check/trace/trace-index.ts';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import { Judge } from '../../../src/runner/run/judge.ts';
import { playSimulation } from '../../../src/runner/run/simulation.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { TraceEvent } from '../../../src/sim/trace/event.ts';
import { Recorder } from '../../../src/sim/trace/recorder.ts';
import { measureMessage } from '../../../src/store/format/message-size.ts';
import { STORE_TRACE_FORMAT } from '../../../src/store/format/trace-format.ts';
import { IS_SOAK } from '../../soak.ts';

const START = 6_000;
const VALUES = 16;
const REPLICAS = 3;
const READ_LEVELS = ['quorum', 'linearizable', 'cas'];
/** The bound on bytes: each replica may send each value once to each reader. All else must fit into a quarter more. */
const BYTES_ALLOWANCE = 1.25;
/** The bound on time, as a multiple of what it takes to fetch all values one by one over a single link. */
const TIME_ALLOWANCE = 2;
/** Of the 40 small operations and the large reads, a quarter may time out. */
const MAX_FAILURES = 10;

function drawRun(seed: number): { scenario: Scenario; watchers: number; maxBytes: number; isLossy: boolean } {
  const dice = new Dice(openStream(seed, 'narrow-links'), 0, 0);
  const [nodes, watchers] = [dice.pick([3, 4, 5]), dice.pick([1, 2, 3])];
  const [size, bytesPerTick] = [dice.pick([100_000, 200_000, 300_000]), dice.pick([2_000, 3_000, 5_000])];
  const delay = dice.pick([10, 40, 80]);
  const fetches = watchers * VALUES + READ_LEVELS.length;
  const ticks = 2_000 + Math.ceil(TIME_ALLOWANCE * fetches * (size / bytesPerTick + 2 * delay));
  const file = {
    title: 'Narrow links',
    profile: 'lan',
    settings: { operationTimeoutTicks: 1_000, nextReplicaTicks: 50, readAsksAll: false, queryAsksAll: false },
    cluster: { nodes, tokens: 8 },
    network: { latency: { min: 1, max: dice.pick([1, 3]) } },
    workload: {
      kind: 'registers',
      level: 'cas',
      clients: 2,
      keys: 64,
      reads: '1/4',
      operations: 40,
      start: START,
      think: 100,
      timeout: 2_000,
      watch: { watchers, prefix: 'large', think: dice.pick([1, 20]) },
    },
    faults: [
      ...Array.from({ length: VALUES }, (_, index) => ({
        at: 5_000 + index,
        operation: { put: `large${index}`, value: `v${index}` },
      })),
      { at: START - 1, bandwidth: { bytesPerTick } },
      { at: START - 1, slow: dice.pick([['n1'], ['n2', 'n3']]), by: delay },
      { at: START - 1, loss: dice.pick(['0%', '0%', '1%']) },
      ...READ_LEVELS.map((level, index) => ({
        at: START + 1_000 * (index + 1),
        operation: { read: `large${index}`, level },
      })),
    ],
    end: START + ticks,
    expect: { watches: 'holds' },
  };
  const scenario = readScenarioFile(JSON.stringify(file), 'narrow-links.yaml').build(seed);
  const acts = scenario.acts.map((act) =>
    act.kind === 'request' && act.operation.kind === 'put'
      ? { ...act, operation: { ...act.operation, value: act.operation.value.padEnd(size, 'x') } }
      : act,
  );
  const isLossy = file.faults.some((fault) => 'loss' in fault && fault.loss === '1%');
  return {
    scenario: { ...scenario, acts },
    watchers,
    isLossy,
    maxBytes: BYTES_ALLOWANCE * REPLICAS * fetches * size,
  };
}

for (let seed = 1; seed <= (IS_SOAK ? 500 : 3); seed += 1)
  test(`on narrow links all values arrive within the bound on bytes, and small writes go on: seed ${seed}`, (t) => {
    const { scenario, watchers, maxBytes, isLossy } = drawRun(seed);
    let bytes = 0;
    const failures: string[] = [];
    let largeReads = 0;
    const told = { changed: 0, reached: 0 };
    const onEvent = (event: TraceEvent): void => {
      if (event.kind === 'sent' && event.tick >= START) bytes += measureMessage(event.message);
      if (event.kind === 'replied' && !isDefiniteAnswer(event.outcome))
        failures.push(`${event.request} at ${event.tick}`);
      if (
        event.kind === 'replied' &&
        event.tick >= START &&
        event.outcome.kind === 'ok' &&
        event.outcome.value?.endsWith('xxx')
      )
        largeReads += 1;
      if (event.kind === 'watch-told') told[event.told.kind] += 1;
    };
    const judge = new Judge(scenario);
    // No digest is needed, and hashing the values would take most of the time.
    const format = { ...STORE_TRACE_FORMAT, hashMessage: () => 0, hashNote: () => 0 };
    playSimulation(scenario, new Recorder(format, { onEvent, onRareEvent: (event) => judge.add(event) }), {});
    const judged = judge.end();
    t.is(told.changed, watchers * VALUES);
    // A scripted read is not retried, so one may fail on links that lose packets.
    t.true(largeReads >= READ_LEVELS.length - (isLossy ? 1 : 0), `${largeReads} large reads succeeded`);
    t.true(told.reached >= watchers);
    t.true(bytes <= maxBytes, `${bytes} bytes; allowed: ${maxBytes}`);
    t.true(failures.length <= MAX_FAILURES, failures.join());
    t.is(judged.met, 'yes', judged.rows.map(({ seen }) => seen).join('; '));
  });
