import type { ClientHost } from '../../../check/trace/clients.ts';
import { findCode } from '../../../runner/run/scenario-kind.ts';
import { nameServiceHosts } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';

/** Lists the hosts that the checker `clients` judges. The status of a command is all that it reports. */
export function listClientHosts(scenario: Scenario): readonly ClientHost[] {
  const { hosts, startup, expectations } = scenario;
  // With a fixed end, a client with a file may be a worker that runs for ever, if something else judges the run.
  const hasOtherJudge = expectations.length > 0 || findCode(scenario)?.hasAlways === true;
  const names = nameServiceHosts(hosts);
  return hosts.flatMap(({ number, process }): readonly ClientHost[] => {
    if (process?.role === undefined) return [];
    const mustExit = process.command !== undefined || startup?.endsWithClients === true || !hasOtherJudge;
    const name = names[number - 1] ?? '';
    return [
      {
        name,
        service: process.service,
        mustExit,
        isNode: (node) => hostNumber(node, hosts.length) === number,
      },
    ];
  });
}
