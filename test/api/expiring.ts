import type { Protocol } from '../../src/scenario/protocol.ts';

const later = (action: () => void, ms: number) => setTimeout(action, ms);

/** Makes a store that forgets each value after `lifetimeMs`. */
export const expiring =
  (lifetimeMs: number): Protocol =>
  (node) => {
    const values = new Map<string, string>();
    return {
      requested(request, operation) {
        if (operation.kind === 'put') {
          values.set(operation.key, operation.value);
          later(() => values.delete(operation.key), lifetimeMs);
        }
        node.reply(request, { kind: 'ok', value: values.get(operation.key) ?? null });
      },
    };
  };
