import { defineCommand } from '../../../cli/flags.ts';
import type { Incident } from '../../controller/incident.ts';

/**
 * Hidden command that a cluster's controller spawns for its dashboard. It replays the nodes' flight records
 * (their recorded inputs) around a fault. `incident` is an `Incident` as JSON.
 */
export const printIncidentCommand = defineCommand({
  command: 'print-incident <flight> <incident>',
  describe: false,
  builder: (parser) =>
    parser
      .positional('flight', { type: 'string', demandOption: true })
      .positional('incident', { type: 'string', demandOption: true }),
  run: async ({ flight, incident }) => {
    const { printIncident } = await import('../incident/print-incident.ts');
    return printIncident(flight, JSON.parse(incident) as Incident);
  },
});
