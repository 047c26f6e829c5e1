import type { OwnCommands, Product } from '../cli/product.ts';
import { isTested } from './cli/is-tested.ts';

const prepareJob: NonNullable<Product['jobs']>[string] = async (...args) =>
  (await import('./cli/jobs.ts')).prepareJob(...args);

/** Other people's programs: services, Maelstrom's nodes, and the searches for their bugs. */
export const TESTER: Product = {
  listCommands: async () => [
    (await import('./cli/commands/init.ts')).initCommand,
    (await import('./cli/commands/flow.ts')).flowCommand,
    (await import('./cli/commands/race.ts')).raceCommand,
    (await import('./cli/commands/maelstrom.ts')).maelstromCommand,
  ],
  loadParts: async () => (await import('./load.ts')).TESTER_PARTS,
  jobs: { baseline: prepareJob, race: prepareJob, explore: prepareJob, grade: prepareJob },
  grade: async (flags) => (await import('./cli/commands/grade.ts')).gradeIfStore(flags),
  runScenarios: async (...args) => (await import('./cli/run/run-scenarios.ts')).runScenarios(...args),
  async claim(scenario) {
    if (!isTested(scenario)) return undefined;
    const { SWEEP_ADVISOR: sweep } = await import('./cli/sweep-advisor.ts');
    if (scenario.race) return { ...SERVICES, ...(await import('./cli/race/finding-commands.ts')), sweep };
    return { ...(scenario.system ? SERVICES : scenario.protocol?.speaks && PROGRAMS), sweep };
  },
};

const PROGRAMS: OwnCommands = {
  shrink: async (run, options) =>
    (await import('../cli/shrink/shrink.ts')).shrinkRun(run, { ...options, savesProgress: true }),
  play: async (...args) => (await import('./cli/play/run-routes.ts')).playRecorded(...args),
};

const SERVICES: OwnCommands = {
  ...PROGRAMS,
  explain: async (...args) => (await import('./cli/explain/explain-services.ts')).explainServices(...args),
  replay: async (...args) => (await import('./cli/replay/replay-services.ts')).replayServices(...args),
  explore: async (...args) => (await import('./cli/explore-services.ts')).exploreServices(...args),
};
