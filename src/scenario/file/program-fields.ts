/** Schemas for the programs that a scenario names. */
import * as v from 'valibot';
import { boolean, text } from '../fields/scalars.ts';
import { choice, optional, recordOf } from '../fields/schema-builders.ts';

/** The schema of a file's path or a command line. */
export const pathOrCommand = text(1, 10_000);
const variableText = text(0, 10_000);
const booleanText = v.pipe(boolean, v.transform(String));
export const variableValue = choice('a text', [variableText, booleanText], (input) =>
  typeof input === 'boolean' ? booleanText : variableText,
);
export const envField = optional(
  recordOf(variableValue, 'variables and their values'),
  'environment variables',
);
