/** Tells when a real Node is about to use a file. The application has long taken its functions from `fs`, so this goes below them. */
import Module from 'node:module';
import { resolve } from 'node:path';

/** Source: Node's src/node_file.cc. */
const PATH_FUNCTIONS =
  'open openFileHandle readFileUtf8 writeFileUtf8 stat lstat access existsSync readdir mkdir rmdir unlink rename link'.split(
    ' ',
  );

/** A report may itself read a source map. */
let isReporting = false;

/** @param onUse gets the empty path for a method of a native module, which may be a driver of SQLite */
export function watchFileUse(onUse: (path: string) => void): void {
  const binding: object = Reflect.get(process, 'binding')('fs');
  for (const name of PATH_FUNCTIONS)
    precede(binding, name, (path) => typeof path === 'string' && onUse(resolve(path)));
  const modules: Record<string, Module> = Reflect.get(Module, '_cache');
  for (const [file, { exports }] of Object.entries(modules)) {
    if (!file.endsWith('.node')) continue;
    for (const { value } of Object.values(Object.getOwnPropertyDescriptors(exports ?? {})))
      for (const name of Object.getOwnPropertyNames(value?.prototype ?? {}))
        if (name !== 'constructor') precede(value.prototype, name, () => onUse(''));
  }
}

export function watchTruncation(onUse: () => void): void {
  precede(Reflect.get(process, 'binding')('fs'), 'ftruncate', onUse);
}

function precede(owner: object, name: string, before: (first: unknown) => unknown): void {
  const method: unknown = Object.getOwnPropertyDescriptor(owner, name)?.value;
  if (typeof method !== 'function') return;
  Reflect.set(owner, name, function (this: unknown, ...args: unknown[]): unknown {
    if (!isReporting) {
      isReporting = true;
      try {
        before(args[0]);
      } finally {
        isReporting = false;
      }
    }
    return Reflect.apply(method, this, args);
  });
}
