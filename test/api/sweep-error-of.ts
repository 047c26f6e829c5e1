import { SweepError } from '../../src/entries/library.ts';

/** What a sweep rejects with, where not every run passes. */
export async function sweepErrorOf(swept: Promise<unknown>): Promise<SweepError> {
  try {
    await swept;
  } catch (error) {
    if (error instanceof SweepError) return error;
    throw error;
  }
  throw new Error('every run passed');
}
