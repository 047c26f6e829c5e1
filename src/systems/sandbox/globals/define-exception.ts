import type { Realm } from './realm.ts';

export type ExceptionClass = ReturnType<typeof defineException>;

/** The numeric `code` of the errors that the simulated globals throw. See Web IDL, "DOMException names". */
const LEGACY_CODES: Readonly<Record<string, number>> = {
  AbortError: 20,
  TimeoutError: 23,
  DataCloneError: 25,
};

/** Creates `DOMException`. It extends the program's own `Error`, so that `instanceof Error` works there. */
export function defineException(realm: Realm) {
  return class DOMException extends realm.Error {
    override readonly name: string;
    readonly code: number;

    constructor(message = '', options: string | { readonly name?: string; readonly cause?: unknown } = {}) {
      const { name = 'Error', cause } = typeof options === 'string' ? { name: options } : options;
      super(message, cause === undefined ? undefined : { cause });
      this.name = name;
      this.code = LEGACY_CODES[name] ?? 0;
    }
  };
}
