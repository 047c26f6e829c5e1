import type { ClientRequest, Handlers, NodeContext } from '../../src/scenario/protocol.ts';

interface Write {
  readonly key: string;
  readonly value: string;
}

/** Counts over all that share this file. */
let requests = 0;

/** Passes every write on to all others, and answers when they have had the time to hear of it. */
export class Replica implements Handlers<Write> {
  readonly node: NodeContext<Write, Write>;
  readonly values = new Map<string, string>();

  constructor(node: NodeContext<Write, Write>) {
    this.node = node;
    for (const write of node.saved) if (write !== undefined) this.values.set(write.key, write.value);
  }

  async received(_: number, write: Write): Promise<void> {
    await this.node.save(write);
    this.values.set(write.key, write.value);
  }

  async requested(request: number, operation: ClientRequest): Promise<void> {
    requests += 1;
    this.node.note(`request ${requests}`);
    if (operation.kind === 'put') {
      for (const to of this.node.nodes) this.node.send(to, { key: operation.key, value: operation.value });
      await this.node.sleep(5);
    }
    this.node.reply(request, { kind: 'ok', value: this.values.get(operation.key) ?? null });
  }
}
