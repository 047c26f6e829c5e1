/** The schema of `baseline`, and which scenarios have one. */

import { boolean, integer, text } from '../../../scenario/fields/scalars.ts';
import {
  listOf,
  objectOf,
  optional,
  required,
  valueOrObject,
} from '../../../scenario/fields/schema-builders.ts';
import { framingFields, lineFields } from './transport-fields.ts';

const hostCount = integer(0, 100_000);
const kinds = listOf(text(0, 10_000), 'a list of texts');

export const baselineField = valueOrObject(
  'true, false, or what a saved finding has there',
  boolean,
  objectOf({
    answering: required(hostCount, 'hosts that respond'),
    reading: required(hostCount, 'hosts that serve each key'),
    writing: required(hostCount, 'hosts that accept writes'),
    denying: optional(hostCount, 'hosts that call every stored key missing', 0),
    overwrites: optional(boolean, 'whether keys can be overwritten', false),
    lags: optional(boolean, 'whether writes show late at all hosts', false),
    responses: optional(
      objectOf({
        values: optional(kinds, 'places of the value', []),
        missing: optional(kinds, 'responses for a missing key', []),
        missingOrErrors: optional(kinds, 'errors that were responses for a missing key'),
        readErrors: optional(kinds, 'errors of reads', []),
        acknowledgements: optional(kinds, 'acknowledgements', []),
        writeErrors: optional(kinds, 'errors of writes', []),
        cas: optional(kinds, 'acknowledgements of a compare-and-set'),
        delete: optional(kinds, 'acknowledgements of a deletion'),
        update: optional(kinds, 'acknowledgements of an update'),
        missingForWrites: optional(kinds, 'responses to the deletion or update of a missing key'),
        details: optional(
          objectOf({
            acknowledgements: optional(kinds, 'those of acknowledgements', []),
            writeErrors: optional(kinds, 'those that mark errors of writes', []),
            values: optional(kinds, 'those of responses with a value', []),
            missing: optional(kinds, 'those of responses for a missing key', []),
          }),
          'numbers, flags and texts that were seen',
        ),
        framing: optional(objectOf({ ...lineFields, ...framingFields }), 'ends of requests and responses'),
      }),
      'learned responses',
    ),
  }),
);
