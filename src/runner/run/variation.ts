/** The values of `--set` for one run, by name, as they were typed. */
export type StatedValues = Readonly<Record<string, string>>;

/** The flags that change the runs of a testcase. Whatever names a run carries them, so that it can be reproduced. */
export interface Variation {
  /** The value of `--loss`. */
  readonly loss?: string | undefined;
  readonly set?: StatedValues | undefined;
}

/** Returns only the flags that are given. */
export function getVariation({ loss, set }: Variation): Variation {
  return { ...(loss !== undefined && { loss }), ...(set !== undefined && { set }) };
}

export function isVaried({ loss, set = {} }: Variation): boolean {
  return loss !== undefined || Object.keys(set).length > 0;
}

/** Returns `name=value` for each value. */
export function formatStatedValues(set: StatedValues = {}): readonly string[] {
  return Object.entries(set).map(([name, value]) => `${name}=${value}`);
}

/** @param quote makes a value safe for a shell, if the arguments are to be printed */
export function formatVariationFlags(
  { loss, set = {} }: Variation,
  quote: (value: string) => string = String,
): readonly string[] {
  return [
    ...(loss === undefined ? [] : ['--loss', loss]),
    ...Object.entries(set).flatMap(([name, value]) => ['--set', `${name}=${quote(value)}`]),
  ];
}
