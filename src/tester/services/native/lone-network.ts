import { constants } from 'node:os';
import { LOOPBACK_ADDRESS } from '../../plan/addresses.ts';
import type { ProgramInput, ProgramOutput } from './server-program.ts';

const FIRST_CLIENT_PORT = 32_768;
const CLIENT_PORT_COUNT = 28_000;

/** The TCP of a program that runs outside of a simulation, as `prepare` does: it can connect only to itself. */
export class LoneNetwork {
  readonly #ports = new Set<number>();
  /** The other end of each connection. */
  readonly #peers = new Map<number, number>();

  /** Returns what the program gets in reply to one of its records. */
  answer({ kind, connection, number, bytes }: ProgramOutput): readonly ProgramInput[] {
    if (kind === 'listen') this.#ports.add(number);
    if (kind === 'unlisten') this.#ports.delete(number);
    if (kind === 'connect') return this.#connect(connection, Buffer.from(bytes).toString(), number);
    const peer = this.#peers.get(connection);
    if (peer === undefined) return [];
    if (kind === 'data') return [input('data', peer, 0, bytes), input('sent', connection, bytes.length)];
    if (kind === 'reset') return [input('reset', peer, constants.errno.ECONNRESET)];
    return kind === 'end' ? [input('end', peer, 0)] : [];
  }

  #connect(client: number, address: string, port: number): readonly ProgramInput[] {
    if (address !== LOOPBACK_ADDRESS || !this.#ports.has(port))
      return [input('reset', client, constants.errno.ECONNREFUSED)];
    // The tracer's ids are even, and those of accepted connections odd.
    const server = client + 1;
    const clientPort = FIRST_CLIENT_PORT + (client % CLIENT_PORT_COUNT);
    this.#peers.set(client, server).set(server, client);
    const addresses = Buffer.from(`${address} ${clientPort} ${address}\n`);
    return [input('accept', server, port, addresses), input('open', client, clientPort)];
  }
}

function input(
  kind: ProgramInput['kind'],
  connection: number,
  number: number,
  bytes: Uint8Array = new Uint8Array(),
): ProgramInput {
  return { kind, connection, number, bytes };
}
