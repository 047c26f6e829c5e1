/** A queue on three nodes with the times of real ones. Only the memory limit is scaled down, and the rate with it. */
import test from 'ava';
import { key as toKey } from '../../../../src/base/model/ids.ts';
import { ticks } from '../../../../src/base/model/time.ts';
import { playSimulation } from '../../../../src/runner/run/simulation.ts';
import { Recorder } from '../../../../src/sim/trace/recorder.ts';
import { STORE_TRACE_FORMAT } from '../../../../src/store/format/trace-format.ts';
import { LAN } from '../../../../src/store/node/profiles.ts';
import { buildScenario } from '../../../mutants/hunts/hunt-plan.ts';
import { toActions } from '../../../mutants/hunts/requests.ts';
import { IS_SOAK } from '../../../soak.ts';

const MINUTE = 60_000;
const START = 6_000;
/** With three writes under an `Idempotency-Key` in its lineage. */
const TOMBSTONE_BYTES = 1_308;
/** Three hours of jobs at this interval fill a node that purges nothing early. */
const FILLING_INTERVAL = IS_SOAK ? 10_000 : 100_000;
const LIMIT = Math.floor(((LAN.hintLifeTicks / FILLING_INTERVAL) * TOMBSTONE_BYTES) / 0.95);

/** Creates, claims and deletes each job as the client library does. Returns how many writes got each outcome. */
function runQueue(minutes: number, interval: number, settings = {}) {
  const requests = Array.from({ length: (minutes * MINUTE) / interval }, (_, job) => {
    const key = toKey(`job${`${job}`.padStart(5, '0')}`);
    const writes = [
      { kind: 'create', key, value: 'open' },
      { kind: 'cas', key, expected: 'open', value: 'claimed' },
      { kind: 'cas', key, expected: 'claimed', value: null },
    ];
    return writes.map((write, step) => ({
      at: START + job * interval + 100 * step,
      by: 1 + (job % 3),
      operation: { ...write, token: { id: `${job}.${step}`, repeated: false } },
    }));
  });
  const scenario = buildScenario(1, {
    title: 'A queue',
    hosts: 3,
    settings: {
      level: 'linearizable',
      maxMemoryBytes: LIMIT,
      bootLikeServer: true,
      operationTimeoutTicks: ticks(1_000),
      retireIntervalTicks: ticks(5_000),
      maxClockSkewTicks: ticks(10_000),
      ...settings,
    },
    latency: { kind: 'uniform', min: 1, max: 2 },
    workload: undefined,
    actions: toActions(requests.flat()),
    heal: START + minutes * MINUTE,
    convergeTicks: 1_000,
    claims: [],
  });
  const outcomes: Record<string, number> = {};
  const onRareEvent = (event) => {
    if (event.kind === 'replied') outcomes[event.outcome.kind] = (outcomes[event.outcome.kind] ?? 0) + 1;
  };
  playSimulation({ ...scenario, profile: 'lan' }, new Recorder(STORE_TRACE_FORMAT, { onRareEvent }), {});
  return outcomes;
}

test('no write of a queue is refused at ten times the rate that would fill the nodes without early purges', (t) => {
  const [minutes, interval] = [IS_SOAK ? 240 : 30, FILLING_INTERVAL / 10];
  t.deepEqual(runQueue(minutes, interval), { ok: (3 * minutes * MINUTE) / interval });
  // A tenth of three hours, and a minute.
  t.true(runQueue(19, interval, { minTombstoneTicks: LAN.hintLifeTicks })['failed'] > 0);
});
