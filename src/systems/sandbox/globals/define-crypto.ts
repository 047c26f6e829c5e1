import type { EventLoop } from './event-loop.ts';
import type { Realm } from './realm.ts';

/** The largest bound that `node.random` accepts: 2^21. */
const MAX_DRAW = 0x20_0000;
const BYTE_VALUES = 0x100;

type Callback<T> = (error: null, value: T) => void;

/** The simulated `Math.random`: returns a seeded number in [0, 1) with 42 random bits. */
export function randomFraction({ node }: EventLoop): number {
  return (node.random(MAX_DRAW) + node.random(MAX_DRAW) / MAX_DRAW) / MAX_DRAW;
}

/** Creates the random functions of the global `crypto`. Their results depend only on the seed. */
export function defineCrypto(loop: EventLoop) {
  const getRandomValues = <T extends ArrayBufferView>(view: T): T => {
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
    for (let i = 0; i < bytes.length; i += 1) bytes[i] = loop.node.random(BYTE_VALUES);
    return view;
  };
  return { getRandomValues, randomUUID: () => formatUuid(getRandomValues(new Uint8Array(16))) };
}

/** Creates the seeded `randomBytes` and `randomInt` of `node:crypto`. */
export function defineRandomModule(
  loop: EventLoop,
  realm: Realm,
  { getRandomValues }: ReturnType<typeof defineCrypto>,
) {
  /** Returns the value, or passes it asynchronously to the callback if there is one, as Node does. */
  const returnOrCallBack = <T>(value: T, callback: Callback<T> | undefined): T | undefined => {
    if (callback === undefined) return value;
    loop.addImmediate(() => callback(null, value));
    return undefined;
  };
  return {
    randomBytes: (size: number, callback?: Callback<Uint8Array>) => {
      const bytes = getRandomValues(new Uint8Array(size));
      return returnOrCallBack(realm.Buffer?.from(bytes.buffer) ?? bytes, callback);
    },
    // The signature is `randomInt([min,] max[, callback])`, where `max` is exclusive.
    randomInt: (first: number, second?: number | Callback<number>, third?: Callback<number>) => {
      const [min, max] = typeof second === 'number' ? [first, second] : [0, first];
      const callback = typeof second === 'function' ? second : third;
      return returnOrCallBack(min + Math.floor(randomFraction(loop) * (max - min)), callback);
    },
  };
}

/** Formats 16 random bytes as a version 4 UUID. See RFC 9562, section 5.4. */
function formatUuid(bytes: Uint8Array): string {
  const hex = [...bytes].map((byte, index) => {
    let value = byte;
    if (index === 6) value = (byte & 0x0f) | 0x40; // The version, 4.
    if (index === 8) value = (byte & 0x3f) | 0x80; // The variant, 0b10.
    return value.toString(16).padStart(2, '0');
  });
  return [hex.slice(0, 4), hex.slice(4, 6), hex.slice(6, 8), hex.slice(8, 10), hex.slice(10)]
    .map((part) => part.join(''))
    .join('-');
}
