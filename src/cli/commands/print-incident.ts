import type { Incident } from '../../store/server/controller/incident.ts';
import { defineCommand } from '../flags.ts';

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
