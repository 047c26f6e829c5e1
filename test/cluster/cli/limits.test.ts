import { declareLimits } from '../../cli/declare-limits.ts';
import { CLUSTER_INPUTS } from './oversized-inputs.ts';

declareLimits(CLUSTER_INPUTS);
