/** Says what the trace shows of a solution's packets, whose bytes stay in its process. */
import type { SolutionPacket } from '../../scenario/process-program.ts';

/** The framework's `Message` begins with the transaction, the sender and the index of its kind. */
const STORE_MESSAGE = /^(?<transaction>-?\d+)::\d+:\d+::(?<index>\d)::(?<field>.*?)(?:::|$)/;
const REQUEST_KINDS = ['create', 'read', 'update', 'delete'];
const MESSAGE_KINDS = [...REQUEST_KINDS, 'reply', 'read-reply'];
/** `store` is a packet of the store that is no such `Message`. */
export const PACKET_KINDS: readonly string[] = ['membership', ...MESSAGE_KINDS, 'store'];

export function readTransaction({ text = '' }: SolutionPacket): string | undefined {
  return STORE_MESSAGE.exec(text)?.groups?.['transaction'];
}

export class PacketReader {
  /** By coordinator and transaction, since a reply names no key. Undefined if the two have had several keys. */
  readonly #keys = new Map<string, string | undefined>();

  /** @param content undefined for a packet of the membership protocol */
  read(from: number, to: number, id: number, bytes: number, content: string | undefined): SolutionPacket {
    if (content === undefined) return { kind: 'membership', bytes, id };
    const text = content.replace(/\0+$/, '');
    const { transaction, index, field } = STORE_MESSAGE.exec(text)?.groups ?? {};
    const kind = MESSAGE_KINDS[Number(index)] ?? 'store';
    if (!/^[ -~]+$/.test(text)) return { kind, bytes, id };
    if (!REQUEST_KINDS.includes(kind)) return { kind, text, key: this.#keys.get(`${to} ${transaction}`), id };
    const name = `${from} ${transaction}`;
    if (this.#keys.getOrInsert(name, field) !== field) this.#keys.set(name, undefined);
    return { kind, text, key: field, id };
  }
}
