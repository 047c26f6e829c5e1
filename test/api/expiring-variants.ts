import { expiring } from './expiring.ts';

export const lasting = expiring(9000);
export const fleeting = expiring(100);
