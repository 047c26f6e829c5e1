import { openLoader, type Product } from '../cli/product.ts';

/** The commands below `store`, `run --live`, and `replay` of a flight record, which has the inputs of a real node. */
export const CLUSTER: Product = {
  listCommands: async () => [
    (await import('./cli/commands/store.ts')).storeCommand,
    (await import('./cli/commands/print-incident.ts')).printIncidentCommand,
  ],
  run: async (flags, products) =>
    flags.live && flags.debug === undefined
      ? (await import('./cli/torture/torture.ts')).tortureAll(flags, await openLoader(products))
      : undefined,
  replay: async (options) =>
    options.target.endsWith('.rec')
      ? (await import('./cli/replay-flight.ts')).replayFlight(options)
      : undefined,
};
