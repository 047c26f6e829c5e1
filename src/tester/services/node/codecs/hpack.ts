/** The header blocks of HTTP/2 (RFC 7541). */

import type { Duplex } from 'node:stream';
import { compressor, decompressor } from 'hpack.js';

export interface HeaderField {
  readonly name: string;
  readonly value: string;
}

const OPTIONS = { table: { maxSize: 4096 } };
/** Sets the size of the dynamic table to 0, which is within any limit of the peer (section 6.3). */
const NO_TABLE = Buffer.from([0x20]);

/** Values stay readable, so that a trail can follow them through the packets. */
export function encodeHeaderBlock(fields: readonly HeaderField[]): Buffer {
  const literals = fields.map((field) => ({ ...field, neverIndex: true, huffman: false }));
  const chunks = withoutWarning(() => convert<Buffer>(compressor.create(OPTIONS), literals));
  return Buffer.concat([NO_TABLE, ...chunks]);
}

/** The returned function decodes the blocks of one connection, in their order. It throws if one is invalid. */
export function createHeaderDecoder(): (block: Buffer) => readonly HeaderField[] {
  const stream = decompressor.create(OPTIONS);
  return (block) => {
    const fields = convert<HeaderField>(stream, block);
    withoutWarning(() => stream.execute());
    return fields;
  };
}

/** Goes past the queues of the library's stream, which would wait for the real event loop. */
function convert<Output>(stream: Duplex, input: unknown): readonly Output[] {
  const outputs: Output[] = [];
  stream.push = (output: Output) => outputs.push(output) > 0;
  stream._write(input, 'binary', () => {});
  return outputs;
}

/** The library calls `new Buffer`, of which Node warns once it is bundled, and so is outside of node_modules. */
function withoutWarning<Result>(work: () => Result): Result {
  if (process.noDeprecation) return work();
  process.noDeprecation = true;
  try {
    return work();
  } finally {
    process.noDeprecation = false;
  }
}
