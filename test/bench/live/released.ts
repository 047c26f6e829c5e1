/** Measures this build beside the last release. */
import { buildReleased, RELEASED_VERSION } from '../../cli/build-released.ts';
import type { Contestant } from './contestant.ts';
import { BUNDLE, openOrrery } from './contestants.ts';
import type { LoadProcess } from './load-process.ts';
import { measureRates, type Rate, type RatePlan } from './rates.ts';
import { measureRingChanges, type RingChange } from './ring-change.ts';

/** Yields rates at level `quorum` for which the release takes the place of the bare server. */
export async function* compareRates(
  storage: 'memory' | 'log',
  load: LoadProcess,
  plan: RatePlan,
): AsyncGenerator<Rate> {
  const open = async (program: string): Promise<Contestant> => {
    const contestant = await openOrrery(storage, [], program);
    return { ...contestant, levels: contestant.levels.slice(0, 1) };
  };
  const [released, ours] = [await open(buildReleased()), await open(BUNDLE)];
  await load.fill(released);
  await load.warmUp(released);
  yield* measureRates(released, ours, load, plan);
  await Promise.all([released.close(), ours.close()]);
}

/** Yields the changes of this build, and then those of the release. */
export async function* compareRingChanges(keyCount: number, load: LoadProcess): AsyncGenerator<RingChange> {
  yield* measureRingChanges(BUNDLE, keyCount, load);
  for await (const change of measureRingChanges(buildReleased(), keyCount, load))
    yield { ...change, name: `${change.name}, ${RELEASED_VERSION}` };
}
