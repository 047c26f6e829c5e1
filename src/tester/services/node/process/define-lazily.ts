/** Defines a property whose value is created on first read. Assigning to it works as for a plain property. */
export function defineLazily(target: object, name: string, createValue: () => unknown): void {
  const set = (value: unknown): void =>
    void Object.defineProperty(target, name, { value, writable: true, enumerable: true, configurable: true });
  Object.defineProperty(target, name, {
    configurable: true,
    enumerable: true,
    get: () => {
      const value = createValue();
      set(value);
      return value;
    },
    set,
  });
}
