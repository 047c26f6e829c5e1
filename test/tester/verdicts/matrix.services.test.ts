/** Crosses the bugs of a small store with the shapes of scenarios. A brute-force search says which runs must not pass. */

import test, { type ExecutionContext } from 'ava';
import { runInMacrotask } from '../../../src/base/os/run-in-macrotask.ts';
import { playRun } from '../../../src/runner/run/judge-run.ts';
import type { Expectation } from '../../../src/scenario/expectation.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { isExplained, type Operation } from '../../runner/run/find-order.ts';
import { IS_SOAK } from '../../soak.ts';
import { loadCluster } from '../services/hosting/small-cluster.ts';
import { BUGS, KINDS, MISSING, STORE } from './matrix-store.ts';

const CRASH = 'faults: [{ at: 500, crash: db1, unsynced: lost, until: 550 }]';
const REGISTER = { register: 'linearizable' };
const FINAL_READS = { ...REGISTER, 'acknowledged-writes': 'holds', convergence: 'holds' };
/** Only `rounds` and `recovery` have a baseline, and a load that deletes keys of its own. */
const PLANS = {
  rounds: {
    lines: 'swarm: { rounds: 1, failover: 300, faults: [crash], busy: false }\nrecovery: 3000',
    load: 'every: 50',
    defaults: { ...FINAL_READS, recovery: 'holds', 'no-panic': 'holds' },
  },
  recovery: {
    lines: `${CRASH}\nheal: 600\nrecovery: 3000`,
    load: 'deletes: true, operations: 72',
    defaults: { ...FINAL_READS, recovery: 'holds' },
  },
  listed: { lines: CRASH, load: 'operations: 60', defaults: FINAL_READS },
  end: { lines: `${CRASH}\nend: 1500`, load: 'operations: 100', defaults: REGISTER },
};
const FURTHER_LINES = ['one-outcome', 'no-fabricated-value', 'workload', 'exercised', 'no-hang'];

interface Shape {
  readonly hosts: number;
  readonly plan: keyof typeof PLANS;
  readonly missing: keyof typeof MISSING;
}

const SHAPES = [1, 3].flatMap((hosts) =>
  Object.keys(PLANS).flatMap((plan) =>
    Object.keys(MISSING).map((missing) => ({ hosts, plan, missing }) as Shape),
  ),
);

function formatScenario(bug: string, kind: string, { hosts, plan, missing }: Shape): string {
  const { status, body, pattern } = MISSING[missing];
  const { lines, load } = PLANS[plan];
  const stated = lines.includes('recovery') ? '' : `, value: value, missing: ${pattern}`;
  const write = (name: string): string => `${name}: { path: '/${name}/{key}/{value}' }`;
  const conditions = {
    cas: "cas: { path: '/cas/{key}/{value}/{expected}', ok: { status: 204 } },",
    crud: `${write('create')}, ${write('update')},`,
  };
  return `
services: { db: { file: store.js, hosts: ${hosts}, port: 80, env: { BUG: ${bug}, STATUS: '${status}', BODY: '${body}' } } }
timeFrom: ready
workload: {
  kind: ${kind}, clients: 3, keys: 3, once: 1/4, timeout: 200, ${kind === 'crud' ? load.replace('deletes: true, ', '') : load},
  http: { read: { path: '/read/{key}'${stated} }, ${write('put')}, ${conditions[kind] ?? ''} delete: { path: '/delete/{key}' } }
  }
${lines}`;
}

/** Takes the times from the clients, and the answers from what the hosts print, not from how Orrery has read them. */
function listOperations(events: readonly RareEvent[]): readonly Operation[] {
  const open = new Map<number, Operation & { readonly node: number }>();
  const done: Operation[] = [];
  const printed: { readonly node: number; readonly at: number; readonly line: Operation }[] = [];
  for (const [at, event] of events.entries()) {
    if (event.kind === 'requested')
      open.set(event.request, { ...event.operation, node: event.node, start: at, end: Infinity });
    if (event.kind === 'noted' && event.note.kind === 'said' && event.note.text.startsWith('{'))
      printed.push({ node: event.node, at, line: JSON.parse(event.note.text) });
    const call = event.kind === 'replied' && open.get(event.request);
    if (!call || event.isSilent) continue;
    const answers = printed.filter(
      ({ node, at, line: { kind, key, value } }) =>
        at > call.start &&
        node === call.node &&
        kind === call.kind &&
        key === call.key &&
        value === call.value,
    );
    // Two reads of one key may be open at one host. Either's answer is then as good as none.
    const [result, ...others] = new Set(answers.map(({ line }) => JSON.stringify(line.result)));
    if (result === undefined || others.length > 0 || result.includes('error')) continue;
    open.delete(event.request);
    done.push({ ...call, end: at, result: JSON.parse(result) });
  }
  return [...done, ...[...open.values()].filter(({ kind }) => kind !== 'read')];
}

async function build(t: ExecutionContext, text: string): Promise<Scenario> {
  const testcase = loadCluster(t, text, { 'store.js': STORE });
  await runInMacrotask(() => testcase.measureHere?.());
  return testcase.build(1);
}

async function play(scenario: Scenario, expect: Readonly<Record<string, string>>) {
  const expectations = Object.entries(expect).map(
    ([checker, wanted]) => ({ checker, wanted }) as Expectation,
  );
  const events: RareEvent[] = [];
  const { outcome } = await runInMacrotask(() =>
    playRun({ ...scenario, expectations }, { onRareEvent: (event) => events.push(event) }),
  );
  if (outcome instanceof Error) throw outcome;
  return { ...outcome.judged, events };
}

/** Runs a shape without `expect`, with defaults stated, and with a further line. Returns whether an answer was wrong. */
async function checkShape(
  t: ExecutionContext,
  bug: string,
  kind: string,
  shape: Shape,
  turn: number,
): Promise<boolean> {
  const text = formatScenario(bug, kind, shape);
  const scenario = await build(t, text);
  const { met, rows, ledger, events } = await play(scenario, {});
  const unmet = rows.flatMap((row) => (row.met ? [] : `${row.checker}: ${row.witness?.why ?? row.seen}`));
  const report = [text, ...unmet].join('\n');
  const isWrong = !isExplained(listOperations(events));
  if (isWrong) t.not(met, 'yes', report);
  // Without final reads, it is chance whether a value is read before it is overwritten.
  if (bug === 'none') t.true(!isWrong && (shape.plan === 'end' ? met !== 'no' : met === 'yes'), report);
  t.is(ledger?.unjudged, 0, report);

  const stated = turn % 2 === 0 ? PLANS[shape.plan].defaults : REGISTER;
  t.is((await play(scenario, stated)).met, met, `${report}\nwith ${Object.keys(stated)}`);
  const further = FURTHER_LINES[turn % FURTHER_LINES.length];
  if (met !== 'yes')
    t.not((await play(scenario, { [further]: 'holds' })).met, 'yes', `${report}\nwith ${further}`);
  return isWrong;
}

/** Neighbours differ in every respect, and each test begins elsewhere. */
function mix(shapes: readonly Shape[], offset: number): readonly Shape[] {
  return shapes.map((_, index) => shapes[(offset * 7 + index * 13) % shapes.length]);
}

for (const [offset, kind] of ['registers', 'cas', 'crud'].entries())
  test.serial(`the sound store never fails a workload of the kind ${kind}`, async (t) => {
    for (const [turn, shape] of mix(SHAPES, offset)
      .slice(0, IS_SOAK ? Infinity : 4)
      .entries())
      await checkShape(t, 'none', kind, shape, turn);
  });

// Without SOAK, a test ends with the first shape in which its bug shows.
for (const [offset, [bug, needs]] of Object.entries(BUGS).entries())
  test.serial(`no run passes in which the bug ${bug} gives a wrong answer`, async (t) => {
    const shapes = SHAPES.filter(
      ({ hosts, plan }) =>
        (needs !== 'followers' || hosts > 1) &&
        (needs !== 'deletions' || PLANS[plan].lines.includes('recovery')),
    );
    let hasShown = false;
    for (const [turn, shape] of mix(shapes, offset).entries())
      if (IS_SOAK || !hasShown)
        hasShown = (await checkShape(t, bug, KINDS[bug] ?? 'registers', shape, offset + turn)) || hasShown;
    t.true(hasShown);
  });

for (const [bug, met] of [
  ['none', 'yes'],
  ['deleted-key-lingers', 'no'],
])
  test.serial(
    `the weaker models judge deleted keys: with the bug ${bug}, the expectations are met: ${met}`,
    async (t) => {
      const scenario = await build(
        t,
        formatScenario(bug, 'registers', { hosts: 1, plan: 'recovery', missing: 404 }),
      );
      for (const register of ['regular', 'read your writes'])
        t.is((await play(scenario, { register })).met, met);
    },
  );
