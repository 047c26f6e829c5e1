import { must } from '../../../lib/assert.ts';
import { addToList } from '../../collections.ts';
import type { ClientOperation } from '../../operation.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory } from '../object-model.ts';
import type { OperationRow } from '../search/columns.ts';
import { judgeLinearizable } from '../search/judge-linearizable.ts';
import { createBrokenVerdict } from '../verdicts.ts';
import type { Access, GetAccesses, Registers } from './accesses.ts';

/**
 * A quick first pass for the `multi-register` model: projects the history onto each register and checks those
 * separately. A violation here is a violation of the whole history, and is faster to find and easier to read.
 */
export function judgeEachRegister(
  operations: ObjectHistory,
  getAccesses: GetAccesses,
  initialValues: Registers,
  { budget }: ModelOptions,
): ModelVerdict {
  // One projected operation per register. Its `origin` is the original, or undefined for an initial write.
  const rows = new Map<ClientOperation, { readonly row: OperationRow; readonly origin?: ClientOperation }>();
  // Model initial values as writes before everything else. Each needs two event indexes, so shift the rest.
  const positionOffset = 2 * initialValues.size;
  for (const [register, initialValue] of initialValues) {
    const call = 2 * rows.size;
    // These writes are not in the history file, so they have no process and no line.
    const write = { process: '', f: 'write', key: register, call, return: call + 1, line: 0 } as const;
    rows.set({ ...write, outcome: 'ok' }, { row: { verb: 'write', written: initialValue } });
  }
  for (const origin of operations) {
    for (const [key, accesses] of groupByRegister(getAccesses(origin))) {
      const { return: returnedAt } = origin;
      const shiftedPositions = {
        call: origin.call + positionOffset,
        ...(returnedAt === undefined ? {} : { return: returnedAt + positionOffset }),
      };
      const row = toRow(accesses);
      if (row !== undefined) rows.set({ ...origin, ...shiftedPositions, key }, { row, origin });
    }
  }
  const parts = [[...rows.keys()]];
  const verdict = judgeLinearizable(parts, 'register', (operation) => must(rows.get(operation), 'row').row, {
    budget,
  });
  if (verdict.kind !== 'broken') return verdict;
  const origins = verdict.operations.map((operation) => rows.get(operation)?.origin);
  return createBrokenVerdict(verdict.anomaly, verdict.why, origins);
}

function groupByRegister(accesses: readonly Access[]): ReadonlyMap<string, readonly Access[]> {
  const registers = new Map<string, Access[]>();
  for (const access of accesses) {
    addToList(registers, access.register, access);
  }
  return registers;
}

/**
 * Collapses one operation's accesses to a register into a read, a write, or (for a read then a write) a
 * `cas`.
 */
function toRow(accesses: readonly Access[]): OperationRow | undefined {
  const written = accesses.findLast(({ kind }) => kind === 'write')?.value;
  const [firstAccess] = accesses;
  const observed = firstAccess?.kind === 'read' ? firstAccess.value : undefined;
  if (written === undefined) return observed === undefined ? undefined : { verb: 'read', observed };
  return observed === undefined ? { verb: 'write', written } : { verb: 'cas', observed, written };
}
