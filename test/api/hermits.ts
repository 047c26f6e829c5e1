import type { Scenario } from '../../src/api/scenario.ts';
import type { Protocol } from '../../src/scenario/protocol.ts';

/** Each node keeps what it is told, and tells nobody: a read elsewhere finds an older value. */
export const hermit: Protocol = (node) => {
  const values = new Map<string, string>();
  return {
    requested(request, operation) {
      if (operation.kind === 'put') values.set(operation.key, operation.value);
      node.reply(request, { kind: 'ok', value: values.get(operation.key) ?? null });
    },
  };
};

/** A scenario that hermits fail. */
export const hermits: Scenario = {
  title: 'A write is read everywhere',
  protocol: hermit,
  cluster: { nodes: 3 },
  workload: { kind: 'registers', clients: 3, keys: 2, operations: 40 },
  faults: [{ at: 500, loss: 0.1, until: 600 }],
  end: 1000,
  expect: { register: 'linearizable' },
};
