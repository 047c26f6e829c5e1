import { declareLimits } from '../../cli/declare-limits.ts';
import { TESTER_INPUTS } from './oversized-inputs.ts';

declareLimits(TESTER_INPUTS);
