import type { ClientOperation } from '../../../src/check/operation.ts';
import type { RandomBelow } from '../small-history.ts';
import type { SmallObject } from './small-operations.ts';

type Called = { -readonly [Name in keyof ClientOperation]: ClientOperation[Name] };

/**
 * Creates operations that no object has answered: intervals, outcomes and results are all drawn at random, and
 * the results only once all requests are known, so that a result may show a later request.
 */
export function createArbitraryOperations(
  draw: RandomBelow,
  object: Pick<SmallObject, 'chooseRequest' | 'chooseWrongResult'>,
  maxCount: number,
): readonly ClientOperation[] {
  const count = 1 + draw(maxCount);
  const clients = Array.from({ length: 1 + draw(3) }, (_, process) => ({
    process,
    open: undefined as Called | undefined,
  }));
  const operations: Called[] = [];
  for (
    let position = 0;
    operations.length < count || clients.some(({ open }) => open !== undefined);
    position++
  ) {
    const client = clients[draw(clients.length)];
    if (client?.open !== undefined) {
      const fate = draw(10);
      if (fate > 0) Object.assign(client.open, { outcome: fate === 1 ? 'failed' : 'ok', return: position });
      // Jepsen gives a client a new process after an unknown outcome, and other tools do not.
      else if (draw(2) === 0) client.process = 10 + position;
      client.open = undefined;
    } else if (client !== undefined && operations.length < count) {
      const request = object.chooseRequest(draw, operations.length + 1);
      client.open = {
        ...request,
        process: client.process,
        call: position,
        outcome: 'unknown',
        line: position + 1,
      };
      operations.push(client.open);
    }
  }
  for (const operation of operations) {
    const output = operation.outcome === 'ok' ? object.chooseWrongResult(draw, operation) : undefined;
    if (output !== undefined) operation.output = output;
  }
  return operations;
}
