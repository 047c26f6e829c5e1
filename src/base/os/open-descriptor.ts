import { closeSync, openSync } from 'node:fs';

/** `openSync` for a `using` declaration, which Node offers only for asynchronous file handles. */
export function openDescriptor(...args: Parameters<typeof openSync>): { readonly fd: number } & Disposable {
  const fd = openSync(...args);
  return { fd, [Symbol.dispose]: () => closeSync(fd) };
}
