import { declareLimits } from './declare-limits.ts';
import { OVERSIZED_INPUTS } from './oversized-inputs.ts';

declareLimits(OVERSIZED_INPUTS);
