import type { Argv } from 'yargs';
import type { Incident } from '../../live/controller/incident.ts';
import type { GlobalFlags } from './flags.ts';
import { defineCommand } from './flags.ts';

const declareFlags = (parser: Argv<GlobalFlags>) =>
  parser
    .positional('flight', { type: 'string', demandOption: true })
    .positional('incident', { type: 'string', demandOption: true });

/** `./Application print-incident`: started by the controller of a cluster for its page. Hidden in the help. */
export const printIncidentCommand = defineCommand({
  command: 'print-incident <flight> <incident>',
  describe: false,
  builder: declareFlags,
  run: async ({ flight, incident }) => {
    const { printIncident } = await import('../incident/print-incident.ts');
    return printIncident(flight, JSON.parse(incident) as Incident);
  },
});
