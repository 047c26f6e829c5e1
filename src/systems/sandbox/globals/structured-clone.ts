import type { ExceptionClass } from './define-exception.ts';
import { getClassName } from './format-value.ts';
import type { Realm } from './realm.ts';

/** The error classes that survive cloning. See HTML, StructuredSerializeInternal. */
const ERROR_CLASSES = [
  'EvalError',
  'RangeError',
  'ReferenceError',
  'SyntaxError',
  'TypeError',
  'URIError',
] as const;
const NOT_CLONEABLE = new Set(['Promise', 'WeakMap', 'WeakSet', 'WeakRef']);
const PRIMITIVE_WRAPPERS = new Set(['Number', 'String', 'Boolean', 'BigInt']);

/**
 * Creates `structuredClone` for simulated programs. The clones are built from the constructors of the
 * program's own JavaScript context (`realm`). See HTML, "Safe passing of structured data"; browser-only types
 * are not supported.
 */
export function defineStructuredClone(
  realm: Realm,
  simulatedClasses: { readonly Date: DateConstructor; readonly DOMException: ExceptionClass },
): (value: unknown) => unknown {
  return (root) => {
    const copies = new Map<object, object>();
    /** Remembers the copy before filling it, so that cyclic references resolve to the copy. */
    const register = <T extends object>(value: object, copy: T, fill: (copy: T) => void = () => {}): T => {
      copies.set(value, copy);
      fill(copy);
      return copy;
    };
    const throwNotCloneable = (value: unknown): never => {
      throw new simulatedClasses.DOMException(`${String(value)} could not be cloned.`, 'DataCloneError');
    };
    const clone = (value: unknown): unknown => {
      if (typeof value === 'function' || typeof value === 'symbol') throwNotCloneable(value);
      if (typeof value !== 'object' || value === null) return value;
      return copies.get(value) ?? cloneObject(value);
    };
    // Properties are defined rather than assigned, so that one named `__proto__` is copied like any other.
    const copyProperties = (value: object) => (copy: object) => {
      for (const [name, child] of Object.entries(value))
        Object.defineProperty(copy, name, {
          value: clone(child),
          writable: true,
          enumerable: true,
          configurable: true,
        });
    };
    const cloneView = (view: ArrayBufferView): object => {
      const { buffer, byteOffset, byteLength } = view;
      // A typed array's constructor takes a number of elements, and a `DataView`'s a number of bytes.
      const length = 'length' in view ? view.length : byteLength;
      // The copy of a `Buffer` is a plain `Uint8Array`.
      const isBuffer = view.constructor.name === 'Buffer';
      const ViewClass = isBuffer ? Object.getPrototypeOf(view.constructor) : view.constructor;
      return new ViewClass(clone(buffer), byteOffset, length);
    };
    const cloneObject = (value: object): object => {
      if (Array.isArray(value)) return register(value, new realm.Array(value.length), copyProperties(value));
      if (ArrayBuffer.isView(value)) return register(value, cloneView(value));
      const className = getClassName(value);
      if (NOT_CLONEABLE.has(className)) throwNotCloneable(`#<${className}>`);
      if (PRIMITIVE_WRAPPERS.has(className)) return register(value, realm.Object(value.valueOf()) as object);
      switch (className) {
        case 'Map':
          return register(value, new realm.Map(), (copy) => {
            for (const [key, child] of value as Map<unknown, unknown>) copy.set(clone(key), clone(child));
          });
        case 'Set':
          return register(value, new realm.Set(), (copy) => {
            for (const child of value as Set<unknown>) copy.add(clone(child));
          });
        case 'Date':
          return register(value, new simulatedClasses.Date(Number(value)));
        case 'RegExp':
          return register(value, new realm.RegExp(value as RegExp));
        case 'ArrayBuffer':
          return register(value, (value as ArrayBuffer).slice(0));
        case 'Error':
          return register(value, cloneError(realm, value as Error), (copy) => {
            if ('cause' in value) copy.cause = clone(value.cause);
          });
        default:
          return register(value, new realm.Object(), copyProperties(value));
      }
    };
    return clone(root);
  };
}

function cloneError(realm: Realm, { name, message, stack }: Error): Error {
  const ErrorClass = realm[ERROR_CLASSES.find((className) => className === name) ?? 'Error'];
  const copy = new ErrorClass(message);
  Object.defineProperty(copy, 'stack', { value: stack, writable: true, configurable: true });
  return copy;
}
