/** The models of the Maelstrom workloads that need only replies: `echo` and `unique-ids`. */
import { canonicalJson } from '../../../base/lib/json.ts';
import { isObject } from '../../json-shapes.ts';
import type { ClientOperation } from '../../operation.ts';
import { holds } from '../../verdict.ts';
import { expectInput } from '../expect-value.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from '../object-model.ts';
import { createBrokenVerdict, judgeEach, locateOperation } from '../verdicts.ts';

/** The result is either the payload, or the whole reply with the payload in `echo`, as Maelstrom records it. */
export const echo = {
  name: 'echo',
  claim: 'every reply has the text of its request',
  verbs: ['echo'],
  autoDetect: 'by-verbs',
  judge: (histories, options) => judgeEach(histories.flat(), (operation) => judgeEcho(operation, options)),
} as const satisfies ObjectModel;

function judgeEcho(operation: ClientOperation, options: ModelOptions): ModelVerdict {
  const { outcome, output = null } = operation;
  if (outcome !== 'ok') return holds;
  const sent = canonicalJson(expectInput(operation));
  const replied = canonicalJson(isObject(output) ? (output['echo'] ?? null) : output);
  if (sent === replied || sent === canonicalJson(output)) return holds;
  const { who, when } = locateOperation(operation, options);
  return createBrokenVerdict('wrong echo', `${who} was sent ${sent} at ${when}, and replied ${replied}`, [
    operation,
  ]);
}

/** As Jepsen's `unique-ids` checker. */
export const uniqueIds = {
  name: 'unique-ids',
  claim: 'no identifier is given twice',
  verbs: ['generate'],
  autoDetect: 'by-verbs',
  judge: (histories, options) => judgeEach(histories, (operations) => judgeIds(operations, options)),
} as const satisfies ObjectModel;

function judgeIds(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const operationsById = new Map<string, ClientOperation>();
  for (const operation of operations.filter(({ outcome }) => outcome === 'ok')) {
    const id = canonicalJson(operation.output ?? null);
    const previous = operationsById.get(id);
    operationsById.set(id, operation);
    if (previous === undefined) continue;
    const [first, second] = [locateOperation(previous, options), locateOperation(operation, options)];
    const why = `${id} was given twice: by ${first.who} at ${first.when}, and by ${second.who} at ${second.when}`;
    return createBrokenVerdict('repeated id', why, [previous, operation]);
  }
  return holds;
}
