import { checkerTable, partitionTable, profileTable } from './tables/checkers.ts';
import { commandTable, flagTables } from './tables/commands.ts';
import { storeLimits } from './tables/limits.ts';
import { memberTable } from './tables/members.ts';
import { raceRuleTable } from './tables/race-rules.ts';
import { controllerTable, parameterTable, routeTable } from './tables/routes.ts';
import { faultTable, fieldTable, serviceFieldTable, settingsTable } from './tables/scenario-fields.ts';

/** Tables that pages take from the code, by the name in `<!-- name:begin -->` and `<!-- name:end -->`. */
const TABLES: Readonly<Record<string, () => string>> = {
  commands: commandTable,
  'command-flags': flagTables,
  'scenario-fields': () => fieldTable(),
  'cluster-fields': () => fieldTable('cluster'),
  'network-fields': () => fieldTable('network'),
  'workload-fields': () => fieldTable('workload'),
  'swarm-fields': () => fieldTable('swarm'),
  'settings-fields': settingsTable,
  'fault-fields': () => faultTable(false),
  'service-fields': serviceFieldTable,
  'service-faults': () => faultTable(true),
  'service-checkers': () => checkerTable(true),
  'partition-shapes': partitionTable,
  profiles: profileTable,
  checkers: () => checkerTable(false),
  'race-rules': raceRuleTable,
  'store-limits': storeLimits,
  'node-routes': routeTable,
  'node-parameters': parameterTable,
  'controller-routes': controllerTable,
  'node-door': () => memberTable('src/scenario/protocol.ts', 'NodeContext'),
  'protocol-handlers': () => memberTable('src/scenario/protocol.ts', 'Handlers'),
  'store-context': () => memberTable('src/scenario/protocol.ts', 'StoreContext'),
  'store-handlers': () => memberTable('src/scenario/protocol.ts', 'StoreHandlers'),
  'client-options': () => memberTable('src/cluster/client/options.ts', 'ClientOptions'),
  'run-options': () => memberTable('src/api/run.ts', 'RunOptions'),
  'run-result': () => memberTable('src/api/result.ts', 'RunResult'),
  'run-check': () => memberTable('src/api/result.ts', 'Check'),
  'sweep-options': () => memberTable('src/api/sweep.ts', 'SweepOptions'),
  'simulate-options': () => memberTable('src/api/simulate.ts', 'SimulateOptions'),
  'simulated-world': () => memberTable('src/api/simulated-world.ts', 'SimulatedWorld'),
  'sweep-failure': () => memberTable('src/api/sweep-error.ts', 'SweepFailure'),
};

const CAPTION = '*Generated from the source by `make docs`.*\n\n';

export const REGION = /(<!-- ([a-z-]+):begin -->\n).*?(<!-- \2:end -->)/gs;

/** The page with each marked region as the code has it now. @throws where a region names no table */
export function withTables(page: string): string {
  return page.replace(REGION, (_, begin: string, name: string, end: string) => {
    const table = TABLES[name];
    if (table === undefined)
      throw new Error(`no table is called ${name}; there are: ${Object.keys(TABLES).join(', ')}`);
    return `${begin}${CAPTION}${table()}${end}`;
  });
}
