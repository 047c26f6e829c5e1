/** JSON for the results of a `Simulator`, which hold typed arrays and infinite numbers. */

const ARRAYS = { Int32Array, Uint8Array };

export function formatReply(reply: object): string {
  return JSON.stringify(reply, (_, value: unknown) => {
    if (value instanceof Int32Array || value instanceof Uint8Array)
      return { $array: value[Symbol.toStringTag], items: value.join() };
    return typeof value === 'number' && !Number.isFinite(value) ? { $number: `${value}` } : value;
  });
}

export function parseReply(json: string): object {
  return JSON.parse(json, (_, value) => {
    if (value?.$array)
      return ARRAYS[value.$array as keyof typeof ARRAYS].from(JSON.parse(`[${value.items}]`));
    return value?.$number ? Number(value.$number) : value;
  });
}
