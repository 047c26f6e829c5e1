import { must } from '../../../base/lib/assert.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { Level, Operation } from '../../../base/model/operation.ts';
import type { Ticks } from '../../../base/model/time.ts';
import type { Act } from '../../../sim/acts/act.ts';
import type { FieldKit } from '../../fields/field-kit.ts';
import type { ReportError } from '../../fields/with-check.ts';
import { defineCompoundFault } from './compound-fault.ts';

const VERBS = ['create', 'read', 'update', 'put', 'delete', 'cas'] as const;
const MAX_VALUE_LENGTH = 100_000;
const ALLOWED_VERBS = `exactly one of ${VERBS.join(', ')}, each with a key`;

/** The fields of an operation in a scenario file. The verb's field holds the key, as in `{ read: k0 }`. */
type OperationFields = { readonly [verb in (typeof VERBS)[number]]?: string } & {
  readonly value?: string | null;
  /** The value that `cas` expects to replace. */
  readonly from?: string | null;
  readonly level?: Level;
  readonly sloppy?: true;
  readonly ttl?: number;
  /** The value that a read should return. */
  readonly expect?: string | null;
};

/** Placeholder for a request that the file does not number. `expandActs` assigns the real number. */
export const UNNUMBERED_REQUEST = -1;

/** The `operation` entry of `faults`: a client sends one request to the store. It breaks nothing. */
export const operation = defineCompoundFault({
  helpText: 'a client sends one request',
  fields: defineFields,
  expand: ({ at, operation: fields }) => {
    const { by: coordinator, expect, answer, within, request = UNNUMBERED_REQUEST } = fields;
    const clientOperation = toOperation(fields);
    return [
      {
        kind: 'request',
        at,
        request,
        operation: clientOperation,
        // The expected result: what a read should return, or what a write stores.
        expected: expect ?? getWrittenValue(clientOperation),
        // `expect: null` demands that the key is absent, whereas a missing `expect` demands nothing.
        ...(expect === null && clientOperation.kind === 'read' ? { absent: true } : {}),
        ...((answer ?? within) !== undefined && {
          expectedAnswer: { ...(answer && { answer }), ...(within !== undefined && { within }) },
        }),
        ...(coordinator === 'any' ? {} : { by: coordinator }),
        ...(fields.workload && { viaWorkload: true }),
        ...(fields.borrow && { borrowsClient: true }),
        ...(fields.added && { isAdded: true }),
      },
    ];
  },
  isAllowedAfterHeal: true,
});

function defineFields(kit: FieldKit) {
  const { choice, literal, objectOf, oneOf, optional, required, scalar, text, withCheck } = kit;
  const { actNumber: requestId, consistencyLevel, duration, host, key, trueFlag } = kit;
  const value = text(0, MAX_VALUE_LENGTH);
  const nullOnly = scalar<null>((input) => (input === null ? null : undefined), {
    allowed: 'null',
    json: { type: 'null' },
  });
  const valueOrNull = choice('a value, or null', [value, nullOnly], (input) =>
    input === null ? nullOnly : value,
  );
  const anyKeyword = literal('any', 'any or a host');
  const coordinator = choice('any or a host', [anyKeyword, host], (input) =>
    typeof input === 'string' && input !== 'any' ? host : anyKeyword,
  );
  const operationField = withCheck(
    objectOf({
      create: optional(key, 'writes a key that must not exist'),
      read: optional(key, 'reads a key'),
      update: optional(key, 'writes a key that must exist'),
      put: optional(key, 'writes a key unconditionally'),
      delete: optional(key, 'deletes a key'),
      cas: optional(key, 'compare-and-set: writes a key if it holds the value of `from`'),
      from: optional(valueOrNull, 'value that cas expects; null: the key is absent'),
      value: optional(valueOrNull, 'value that create, update, put and cas write; null with cas only'),
      level: optional(consistencyLevel, 'consistency level; defaults to that of the cluster'),
      sloppy: optional(
        trueFlag,
        'let hints for absent replicas count toward the write quorum, which gives up its guarantees',
      ),
      ttl: optional(duration, 'time to live of the written value'),
      by: optional(coordinator, 'host that receives the request; any: a random live host', 'any'),
      expect: optional(
        valueOrNull,
        'value that a read must return, for the checker expected-reads; null: the key is absent',
      ),
      answer: optional(
        oneOf(['ok', 'failed']),
        'answer that the client must get, for the checker expected-answers; unavailable does not count as failed',
      ),
      within: optional(duration, 'deadline for the answer, counted from the request'),
      workload: optional(
        trueFlag,
        'for services: send it as the workload does, by its adapter or its routes',
      ),
      borrow: optional(trueFlag, 'with workload: an idle client of the load sends it, or else nobody does'),
      added: optional(
        trueFlag,
        'added in a fork: as a write, it makes later expect and answer of its key undecided',
      ),
      request: optional(requestId, 'number of the operation, from 0'),
    }),
    checkFields,
  );
  return { operation: required(operationField, 'the request') };
}

/** Checks that there is exactly one verb, with only its fields. Each error ends with what is allowed instead. */
function checkFields(fields: OperationFields, reportError: ReportError): void {
  const [verb, secondVerb] = VERBS.filter((name) => fields[name] !== undefined);
  if (verb === undefined) return reportError([], 'the operation has no verb', ALLOWED_VERBS);
  if (secondVerb !== undefined)
    return reportError([secondVerb], `${verb} and ${secondVerb} in one operation`, ALLOWED_VERBS);
  const writesValue = verb !== 'read' && verb !== 'delete';
  if (writesValue && fields.expect !== undefined)
    reportError(['expect'], `${verb} takes no expect`, 'expect only in a read');
  if (verb === 'cas') {
    if (fields.from === undefined || fields.value === undefined)
      reportError(['cas'], 'cas needs from and value', 'both fields; null means that the key is absent');
    return;
  }
  if (fields.from !== undefined) reportError(['from'], `${verb} takes no from`, 'from only in a cas');
  if (writesValue && fields.value === undefined)
    reportError([verb], `${verb} needs a value`, 'a value in the same operation');
  if (writesValue && fields.value === null)
    reportError(['value'], `${verb} cannot write null`, 'a text; null with cas only');
  if (!writesValue && fields.ttl !== undefined)
    reportError(['ttl'], `${verb} takes no ttl`, 'a ttl with create, update, put or cas');
  if (!writesValue && fields.value !== undefined)
    reportError(['value'], `${verb} takes no value`, 'a value with create, update or put');
}

/** Returns the value that an operation writes, or null for a read or delete. */
export function getWrittenValue(operation: Operation): string | null {
  return operation.kind === 'read' || operation.kind === 'delete' ? null : operation.value;
}

function toOperation(fields: OperationFields): Operation {
  const { level, sloppy } = fields;
  return {
    ...toBaseOperation(fields),
    ...(level === undefined ? {} : { level }),
    ...(sloppy === undefined ? {} : { sloppy }),
  };
}

/** Builds the operation without the options that all verbs share. `checkFields` ensures exactly one verb. */
function toBaseOperation(fields: OperationFields): Operation {
  const expiry = fields.ttl === undefined ? {} : { ttl: fields.ttl as Ticks };
  if (fields.cas !== undefined) {
    const { from = null, value = null } = fields;
    return { kind: 'cas', key: fields.cas as Key, expected: from, value, ...expiry };
  }
  const value = fields.value ?? '';
  if (fields.create !== undefined) return { kind: 'create', key: fields.create as Key, value, ...expiry };
  if (fields.update !== undefined) return { kind: 'update', key: fields.update as Key, value, ...expiry };
  if (fields.put !== undefined) return { kind: 'put', key: fields.put as Key, value, ...expiry };
  if (fields.delete !== undefined) return { kind: 'delete', key: fields.delete as Key };
  return { kind: 'read', key: must(fields.read, 'the key of an operation') as Key };
}

/** Converts a request back to the fields of a scenario file. */
export function toOperationFields(act: Extract<Act, { kind: 'request' }>): Readonly<Record<string, unknown>> {
  const { operation: clientOperation, by, expected: expectedResult, absent: expectsAbsent, request } = act;
  const writtenValue = getWrittenValue(clientOperation);
  const fields: Record<string, unknown> = { [clientOperation.kind]: clientOperation.key };
  // The `expected` of a `cas` is not its result, but the value that it replaces.
  if (clientOperation.kind === 'cas') fields['from'] = clientOperation.expected;
  // Only `cas` can write null.
  if (clientOperation.kind === 'cas' || writtenValue !== null) fields['value'] = writtenValue;
  if (clientOperation.level !== undefined) fields['level'] = clientOperation.level;
  if (clientOperation.sloppy === true) fields['sloppy'] = true;
  if ('ttl' in clientOperation && clientOperation.ttl !== undefined) fields['ttl'] = clientOperation.ttl;
  if (by !== undefined) fields['by'] = `n${by}`;
  if (act.viaWorkload) fields['workload'] = true;
  if (act.borrowsClient) fields['borrow'] = true;
  if (act.isAdded) fields['added'] = true;
  // A write's expected result merely repeats its value, so only reads and deletes need `expect`.
  if (writtenValue === null && (expectedResult !== null || expectsAbsent)) fields['expect'] = expectedResult;
  return { ...fields, ...act.expectedAnswer, request };
}
