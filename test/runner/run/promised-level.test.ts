import test from 'ava';
import type { Level } from '../../../src/base/model/operation.ts';
import { tick, ticks } from '../../../src/base/model/time.ts';
import { judge } from '../../../src/runner/run/judge.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { replied, requested } from '../../store/checks/operation-events.ts';
import { createScenario, type ScenarioOptions } from './drills.ts';

const TTL = ticks(500);
const FIRST_HOST = { kind: 'numbers', numbers: [1] } as const;
const WRONG_CLOCK = { at: 1, kind: 'set-clock', hosts: FIRST_HOST, clock: { kind: 'freeze' } } as const;

/** Operations of one client, such as `100 put a ttl` or `900 read -`: a tick, a verb, and the value written or read. */
function toEvents(lines: string): readonly RareEvent[] {
  return lines.split(', ').flatMap((line, id) => {
    const [at, verb, value, ttl] = line.split(' ');
    const request = requested(id, verb === 'read' ? verb : `${verb} ${value}`);
    if (request.kind !== 'requested') throw new Error(line);
    const operation = { ...request.operation, ...(ttl && { ttl: TTL }) };
    const reply = replied(id, value === '-' ? 'failed not-found' : `ok ${value}`);
    return [{ ...request, operation, client: 1 }, reply].map((event) => ({
      ...event,
      tick: tick(Number(at)),
    }));
  });
}

function findRow(lines: string, options: ScenarioOptions = {}, changes: Partial<Scenario> = {}) {
  const scenario = createScenario({ ...options, settings: { level: 'linearizable', ...options.settings } });
  return judge({ ...scenario, ...changes }, toEvents(lines)).rows.find(
    ({ checker }) => checker === 'register',
  );
}

const STALE = '1 put a, 2 put b, 3 read a';

test('the built-in store is checked for its level without an expectation', (t) => {
  t.like(findRow('1 put a, 2 read a'), { wanted: 'promised', verdict: 'holds', vacuous: undefined });
  t.regex(findRow(STALE)?.witness?.why ?? '', /not linearizable.*add expect: \{ register: /);
  t.is(findRow(STALE, { settings: { level: 'quorum' } })?.verdict, 'broken');
  t.is(findRow(STALE, { actions: [WRONG_CLOCK] })?.verdict, 'broken');
  t.like(findRow(STALE, { settings: { level: 'one' } }), { met: true, vacuous: true });
});

test('a workload that the models of quorum cannot judge does not make a run undecided', (t) => {
  const options = { settings: { level: 'quorum' }, workload: { kind: 'crud' } } as const;
  t.like(findRow('1 create a, 2 update b, 3 read b', options), { met: true, vacuous: true });
});

test('the level is not checked where the scenario voids its promise', (t) => {
  const onHost = { at: 1, hosts: FIRST_HOST };
  const ratio = { numerator: 1, denominator: 9 };
  const voiding: readonly ScenarioOptions[] = [
    { actions: [{ ...onHost, kind: 'restart', disk: { kind: 'lost' } }] },
    { actions: [{ ...onHost, kind: 'set-disk', disk: { kind: 'rot', ratio } }] },
    { actions: [{ ...onHost, kind: 'dismiss', lost: true }] },
    { actions: [WRONG_CLOCK], settings: { cacheCoherence: 'lease' } },
    { settings: { cacheCoherence: 'ttl' } },
    { settings: { capacityEntries: 4 } },
    { settings: { agreedRing: false } },
    { settings: { hintLifeTicks: ticks(100) }, workload: { repeats: ratio } },
  ];
  for (const options of voiding)
    t.like(findRow(STALE, options), { met: true, vacuous: true }, JSON.stringify(options));
  t.is(findRow(STALE, { expectations: [{ checker: 'register', wanted: 'unchecked' }] }), undefined);
  t.is(findRow(STALE, { expectations: [{ checker: 'acknowledged-writes', wanted: 'broken' }] }), undefined);
  t.is(findRow(STALE, {}, { grading: 'read' }), undefined);
});

test('an expiry explains only a missing value, and only after its time', (t) => {
  const cases: readonly (readonly [string, Level, string])[] = [
    ['1 put a ttl, 2 read a, 900 read -', 'linearizable', 'holds'],
    ['1 put a ttl, 100 read -', 'linearizable', 'broken'],
    ['1 put a ttl, 900 read -, 901 read a', 'linearizable', 'broken'],
    ['1 put a ttl, 2 put b, 900 read -', 'linearizable', 'broken'],
    ['1 put a ttl, 2 put b ttl, 900 read a', 'linearizable', 'broken'],
    ['1 put a ttl, 2 read a, 900 read -', 'quorum', 'holds'],
    ['1 put a ttl, 100 read -', 'quorum', 'broken'],
    ['1 put a ttl, 2 put b ttl, 900 read a', 'quorum', 'broken'],
  ];
  for (const [lines, level, verdict] of cases) {
    const row = findRow(lines, { settings: { level } });
    t.like(row, { verdict, vacuous: undefined }, `${lines} at ${level}`);
    t.false(row?.witness?.events.some((event) => 'request' in event && event.request < 0) ?? false);
  }
  t.is(findRow('1 put a ttl, 100 read -', { actions: [WRONG_CLOCK] })?.verdict, 'holds');
  const crud = { workload: { kind: 'crud' } } as const;
  t.like(findRow('1 create a ttl, 900 create b, 901 read b', crud), { verdict: 'holds', vacuous: undefined });
  t.is(findRow('1 create a ttl, 100 create b, 101 read b', crud)?.verdict, 'broken');
});
