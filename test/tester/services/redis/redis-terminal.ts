import type { Client } from '../../../../src/tester/services/redis/clients/client.ts';
import { splitInline } from '../../../../src/tester/services/redis/protocol/inline.ts';
import { Redis } from '../../../../src/tester/services/redis/redis.ts';

/** A simulated Redis without sockets, and clients that type lines. */
export class RedisTerminal {
  readonly #redis: Redis;
  readonly #clients = new Map<string, { readonly client: Client; output: string }>();

  constructor(password?: string) {
    this.#redis = new Redis(password);
  }

  /** Sends a request. @returns what this client has received since the last one, as RESP in one line */
  send(line: string, name = 'client'): string {
    const { client } = this.#connect(name);
    this.#redis.execute(client, splitInline(line) ?? []);
    return this.received(name);
  }

  received(name = 'client'): string {
    const connected = this.#connect(name);
    const { output } = connected;
    connected.output = '';
    return output.replaceAll('\r\n', ' ').trimEnd();
  }

  #connect(name: string): { readonly client: Client; output: string } {
    const known = this.#clients.get(name);
    if (known !== undefined) return known;
    const write = (text: string): void => {
      connected.output += text;
    };
    const client = this.#redis.connect({ address: name, write, close: () => {}, processRequests: () => {} });
    const connected = { client, output: '' };
    this.#clients.set(name, connected);
    return connected;
  }
}
