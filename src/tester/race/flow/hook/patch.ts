/** The ways in which the hook reaches into the libraries of an application. */
import Module from 'node:module';
import { attempt } from '../../../../base/lib/attempt.ts';

type Method = (this: unknown, ...args: unknown[]) => unknown;

/** Calls `listen` before each call of a method. */
export function beforeCall<Self, Args extends unknown[]>(
  owner: object,
  name: string,
  listen: (self: Self, ...args: Args) => void,
): void {
  const original: Method | undefined = Reflect.get(owner, name);
  if (original === undefined) return;
  Reflect.set(owner, name, function (this: Self, ...args: Args): unknown {
    // Another version of the library may be built differently. The application must work all the same.
    attempt(() => listen(this, ...args));
    return original.apply(this, args);
  });
}

/** Calls `patch` when a matching CommonJS file has been loaded, also by `import`. */
export function afterLoad<Exports>(file: RegExp, patch: (module: { exports: Exports }) => void): void {
  const load: Method = Reflect.get(Module.prototype, 'load');
  Reflect.set(Module.prototype, 'load', function (this: Module, path: string, ...rest: unknown[]): void {
    load.call(this, path, ...rest);
    if (file.test(path)) attempt(() => patch(this));
  });
}

let heap: Promise<readonly object[]> | undefined;

/** Returns the objects that have all these properties. This also finds those of ES modules and bundles, which cannot be patched. */
export async function findObjects<Found>(...keys: readonly string[]): Promise<readonly Found[]> {
  heap ??= listHeap();
  return (await heap).filter((object) => keys.every((key) => Object.hasOwn(object, key))) as Found[];
}

async function listHeap(): Promise<readonly object[]> {
  const [{ Session }, { types }] = await Promise.all([
    import('node:inspector/promises'),
    import('node:util'),
  ]);
  const session = new Session();
  session.connect();
  const { result } = await session.post('Runtime.evaluate', { expression: 'Object.prototype' });
  const { objects } = await session.post('Runtime.queryObjects', { prototypeObjectId: `${result.objectId}` });
  await session.post('Runtime.callFunctionOn', {
    objectId: `${objects.objectId}`,
    functionDeclaration: 'function () { globalThis.orreryHeap = this; }',
  });
  session.disconnect();
  const all: readonly object[] = Reflect.get(globalThis, 'orreryHeap');
  return all.filter((object) => !types.isProxy(object));
}
