import { constants } from 'node:os';

/** `removeSignalNames` restores the form that released keys have. */
export function formatSignal(signal: number): string {
  return [`signal ${signal}`, nameSignal(signal)].filter(Boolean).join(', ');
}

export function nameSignal(signal: number): string | undefined {
  return Object.entries(constants.signals).find(([, number]) => number === signal)?.[0];
}
