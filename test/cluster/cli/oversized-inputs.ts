import { ALIASES, type Inputs, MEGA } from '../../cli/oversized-inputs.ts';

export const CLUSTER_INPUTS: Inputs = {
  'a line of a backup': ['restore backup --data data', () => ({ backup: 'x'.repeat(66 * MEGA) })],
  'aliases of a configuration': ['serve --config a.yaml', () => ({ 'a.yaml': ALIASES })],
};
