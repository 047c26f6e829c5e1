/** Reads values of YAML whose form is not known. */
export type Fields = Readonly<Record<string, unknown>>;

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function toFields(value: unknown): Fields {
  return isFields(value) ? value : {};
}

export function toList(value: unknown): readonly unknown[] {
  return value === undefined || value === null ? [] : [value].flat();
}

export function toText(value: unknown): string {
  return value === undefined || typeof value === 'object' ? '' : String(value);
}

export function mapFields<Value>(
  fields: unknown,
  change: (value: unknown, key: string) => Value,
): Record<string, Value> {
  return Object.fromEntries(
    Object.entries(toFields(fields)).map(([key, value]) => [key, change(value, key)]),
  );
}
