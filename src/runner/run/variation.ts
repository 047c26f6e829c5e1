/** The values of `--set` for one run, by name, as they were typed. */
export type StatedValues = Readonly<Record<string, string>>;

/** The names of `--set` that change the scenario, whichever node it runs. */
export const SCENARIO_NAMES: readonly string[] = ['nodes', 'loss', 'latency'];

/** The flags that change the runs of a testcase. Whatever names a run carries them, so that it can be reproduced. */
export interface Variation {
  /** The value of `--loss`. */
  readonly loss?: string | undefined;
  readonly set?: StatedValues | undefined;
  /** The file of an own node, from the working directory. */
  readonly protocol?: string | undefined;
  /** `--allow-lost-keys`. It changes only the verdict. */
  readonly allowLostKeys?: boolean | undefined;
}

/** Returns only the flags that are given. */
export function getVariation({ loss, set, protocol, allowLostKeys }: Variation): Variation {
  return {
    ...(loss !== undefined && { loss }),
    ...(set !== undefined && { set }),
    ...(protocol !== undefined && { protocol }),
    ...(allowLostKeys && { allowLostKeys }),
  };
}

export function isVaried({ loss, set = {}, protocol }: Variation): boolean {
  return (loss ?? protocol) !== undefined || Object.keys(set).length > 0;
}

/** Returns `name=value` for each value. */
export function formatStatedValues(set: StatedValues = {}): readonly string[] {
  return Object.entries(set).map(([name, value]) => `${name}=${value}`);
}

/** @param quote makes a value safe for a shell, if the arguments are to be printed */
export function formatVariationFlags(
  { loss, set = {}, protocol, allowLostKeys }: Variation,
  quote: (value: string) => string = String,
): readonly string[] {
  return [
    ...(protocol === undefined ? [] : ['--protocol', quote(protocol)]),
    ...(loss === undefined ? [] : ['--loss', loss]),
    ...Object.entries(set).flatMap(([name, value]) => ['--set', `${name}=${quote(value)}`]),
    ...(allowLostKeys ? ['--allow-lost-keys'] : []),
  ];
}
