/** Chooses the kills and power failures whose last calls are shown. A run of `grade` has dozens. */

import type { TraceWitness } from '../../../../check/trace/witness.ts';
import type { WatchedRun } from '../../../../runner/explain/explainer.ts';
import { listTargetHosts } from '../../../../scenario/scenario.ts';
import { hostNumber } from '../../../../sim/world/node-ids.ts';
import { findDisagreement } from './disagreement.ts';
import { type Crash, examineCrash } from './file-calls.ts';
import { isStop, listPeriods, type Period } from './periods.ts';
import { followFailure } from './tell-cluster.ts';
import { tellDeath } from './tell-death.ts';

/** If nothing singles one out among more crashes than this, none is shown. */
const MAX_CRASHES = 2;

export function chooseCrashes(run: WatchedRun, checker: string, witness: TraceWitness): readonly Crash[] {
  if (witness.isOfBaseline) return [];
  const stops = listPeriods(run).filter(isStop);
  if (stops.length === 0) return [];
  if (checker === 'recovery' || checker === 'no-panic') {
    if (witness.node === undefined)
      return listFew(
        run,
        stops.filter(({ halt }) => halt),
      );
    const host = hostNumber(witness.node, run.scenario.hosts.length);
    const { causes } = tellDeath(run, host, checker === 'no-panic' ? witness.events.at(-1) : undefined);
    return causes.slice(0, MAX_CRASHES).map((period) => examineCrash(run, host, period));
  }
  const odd = checker === 'convergence' ? findDisagreement(run, witness) : undefined;
  if (checker === 'convergence' && odd?.miss.kind !== 'lost') return [];
  const { lead } = followFailure(run, checker, witness);
  const paths = lead?.sightings.map(({ path }) => path);
  if (lead) return lead.stop ? [examineCrash(run, lead.host, lead.stop, paths)] : [];
  const [fromTick, toTick] = [witness.events[0]?.tick ?? 0, witness.events.at(-1)?.tick ?? 0];
  // The stale reads of a cluster mostly have nothing to do with its files.
  const isOfFiles = checker !== 'register' || listTargetHosts(run.scenario).length === 1;
  const candidates = stops
    .filter(({ from }) => fromTick <= from.tick && from.tick <= toTick)
    .filter(({ halt, hosts }) => (halt || isOfFiles) && (!odd || hosts.includes(odd.host)));
  const few = listFew(run, candidates);
  // A lost value may be in no file as it is, since the store compresses it.
  return few.length > 0 || checker !== 'acknowledged-writes' ? few : listFew(run, candidates.slice(0, 1));
}

/** Of the hosts that go down together, one that has stopped at a crash point stands for all. */
function listFew(run: WatchedRun, periods: readonly Period[]): readonly Crash[] {
  const distinct = periods.filter((period) => {
    const together = periods.filter(({ from }) => from.tick === period.from.tick);
    return period === (together.find(({ halt }) => halt) ?? together[0]);
  });
  return distinct.length > MAX_CRASHES
    ? []
    : distinct.flatMap((period) => period.hosts.map((host) => examineCrash(run, host, period)));
}
