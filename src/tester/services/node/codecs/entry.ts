/** The entry of `codecs.cjs`. It is a bundle of its own, so that only runs with HTTP/2 load its libraries. */

import { createHeaderDecoder, encodeHeaderBlock } from './hpack.ts';
import { openMethod } from './protobuf.ts';
import { readProto } from './read-proto.ts';

export const CODECS = { createHeaderDecoder, encodeHeaderBlock, openMethod, readProto };
