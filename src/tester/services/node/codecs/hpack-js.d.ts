declare module 'hpack.js' {
  import type { Duplex } from 'node:stream';

  interface Coder<Stream> {
    create(options: { readonly table: { readonly maxSize: number } }): Stream;
  }
  export const compressor: Coder<Duplex>;
  export const decompressor: Coder<Duplex & { execute(): void }>;
}
