/** Draws the faults of a swarm of services that has no rounds. */

import { getSwarmHealTick } from '../../../scenario/expand/schedule.ts';
import type { SwarmTargets } from '../../../scenario/faults/draw/fault-generator.ts';
import type { SwarmRandom } from '../../../scenario/faults/draw/swarm-random.ts';
import type { FaultEntry } from '../../../scenario/faults/entry-types.ts';
import { listHosts } from '../../../scenario/faults/expansion/choose-hosts.ts';
import type { SwarmKind } from '../../../scenario/faults/swarm-kinds.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import type { SwarmRanges } from '../../../scenario/file/swarm-fields.ts';
import { drawFault } from '../../../scenario/swarm.ts';
import { planServices, planStartup } from '../expand/services.ts';
import { planServiceFaults, SPARES_CLIENTS } from './service-faults.ts';

/** Clients report the results, so they are victims only of the faults that they outlive. */
function chooseServiceTargets(file: ScenarioFile, kind: SwarmKind, random: SwarmRandom): SwarmTargets {
  const hosts = listHosts({ hostCount: file.cluster.nodes });
  const services = planServices({ services: file.services ?? {} });
  const victims = SPARES_CLIENTS.includes(kind)
    ? services.flatMap(({ number, process }) => (process?.spared ? [] : [number]))
    : hosts;
  // Faults that hit several hosts take them from the front of the list, so rotate it at random.
  const firstIndex = random.dice('victims').below(Math.max(1, victims.length));
  return {
    victims: [...victims.slice(firstIndex), ...victims.slice(0, firstIndex)],
    untouched: hosts.filter((host) => !victims.includes(host)),
    newcomers: [],
    runsServices: true,
  };
}

export function drawServiceFaults(
  file: ScenarioFile,
  ranges: SwarmRanges,
  random: SwarmRandom,
): readonly FaultEntry[] {
  const limits = {
    kinds: ranges.faults,
    most: ranges.most,
    healTick: getSwarmHealTick(file),
    startup: planStartup(file),
  };
  return planServiceFaults(limits, random).flatMap((fault, index) =>
    drawFault(fault, index, chooseServiceTargets(file, fault.kind, random), file, random),
  );
}
