/** What the player shows of a fork, compared with what the terminal says of its copied testcase. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import * as fc from 'fast-check';
import type { Loader } from '../../../../src/runner/open/load.ts';
import { formatWithOwnNode } from '../../../../src/runner/open/parse/format-scenario.ts';
import type { ScenarioChange } from '../../../../src/runner/report/recording/change.ts';
import { changeScenario } from '../../../../src/runner/report/recording/change-scenario.ts';
import { playScenario } from '../../../../src/runner/report/recording/played-run.ts';
import { cutOff, HOST_BUTTONS, skewClock, slowDown } from '../../../../src/web/branches/fault-changes.ts';
import { ORRERY_CACHE, testcases } from '../../../cli/application.ts';
import { follow } from '../../../cli/follow.ts';

const IS_SOAK = process.env['SOAK'] === '1';
const OTHER_FILES = ['create', 'delete', 'update', 'singlefailure', 'msgdropsinglefailure'];
const FILES = ['read', 'multifailure', ...(IS_SOAK ? OTHER_FILES : [])];

type CreateChange = (at: number, host: number) => ScenarioChange;
const FAULTS: readonly CreateChange[] = [
  ...HOST_BUTTONS.map(
    ({ createChange }): CreateChange =>
      (at, host) =>
        createChange(at, `n${host}`),
  ),
  (at, host) => cutOff(at, host, 10),
  (at, host) => slowDown(at, host, 10),
  (at, host) => skewClock(at, host, 50),
];
const REQUESTS = [
  { create: 'k', value: 'v' },
  { read: 'k' },
  { update: 'k', value: 'w' },
  { delete: 'k' },
].map(
  (operation): CreateChange =>
    (at, host) => ({ at, operation: { ...operation, by: `n${host}` } }),
);

interface Fork {
  /** Counts back from the end of the parent, where a fork has the least room. */
  readonly ticksLeft: number;
  readonly host: number;
  readonly fault: CreateChange;
  readonly request: CreateChange | null;
}

const forks = fc.record<Fork>({
  ticksLeft: fc.oneof(fc.integer({ min: 1, max: 30 }), fc.integer({ min: 1, max: 700 })),
  host: fc.integer({ min: 1, max: 10 }),
  fault: fc.constantFrom(...FAULTS),
  request: fc.option(fc.constantFrom(...REQUESTS), { freq: 2 }),
});

export async function checkChains(
  t: ExecutionContext,
  { loadTestcase }: Loader,
  folder: string,
  protocol?: string,
): Promise<void> {
  const chains = fc.array(forks, { minLength: 2, maxLength: 4 });
  const check = async (name: string, chain: readonly Fork[]) => {
    const original = loadTestcase(join(testcases, `${name}.conf`), { protocol }).build(1);
    const takesRequests = protocol === undefined || !name.endsWith('failure');
    const changes: ScenarioChange[] = [];
    let fork = original;
    for (const { ticksLeft, host, fault, request } of chain) {
      changes.push(((takesRequests && request) || fault)(fork.endTick - ticksLeft, host));
      fork = changeScenario(original, changes);
    }
    const { verdict, digest } = playScenario(fork).playback.outcome;
    writeFileSync(join(folder, 'copy.yaml'), formatWithOwnNode(fork));
    const { status, stderr } = await follow(['copy.yaml'], folder, { ORRERY_CACHE });
    t.is(
      status,
      ['holds', 'broken', 'undecided'].indexOf(verdict),
      `${name} ${JSON.stringify(changes)} ${stderr}`,
    );
    t.like(JSON.parse(readFileSync(join(folder, 'out/copy/1/result.json'), 'utf8')), { digest });
  };
  const numRuns = (protocol === undefined ? 2 : 1) * (IS_SOAK ? 4 : 1);
  for (const [seed, name] of FILES.entries())
    await fc.assert(fc.asyncProperty(fc.constant(name), chains, check), {
      seed,
      numRuns,
      endOnFailure: true,
    });
}
