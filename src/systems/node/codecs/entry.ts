/** The entry of `codecs.cjs`. It is a bundle of its own, so that only runs with HTTP/2 load its libraries. */

// biome-ignore lint/performance/noBarrelFile: it is the entry of a bundle
export { createHeaderDecoder, encodeHeaderBlock } from './hpack.ts';
export { openMethod } from './protobuf.ts';
export { readProto } from './read-proto.ts';
