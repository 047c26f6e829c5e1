/** The operations of an application, as plain data of a bounded size. */

export type Scalar = string | number | boolean;

export type Schema =
  | { readonly kind: 'object'; readonly fields: readonly Field[] }
  | { readonly kind: 'list'; readonly item: Schema }
  | { readonly kind: 'file' }
  /** A field that is known only by its name. It is sent once as an empty object, to see what is read of that. */
  | { readonly kind: 'unknown' }
  | ScalarSchema;

export interface ScalarSchema {
  readonly kind: 'string' | 'number' | 'boolean';
  /** The example, the default and the choices that the description gives. */
  readonly examples: readonly Scalar[];
  /** A value that keeps its rules, if it has any. */
  readonly sample?: Scalar | undefined;
  readonly format?: string | undefined;
  /** Set if nothing declares its type. */
  readonly isGuessed?: boolean;
}

export interface Field {
  readonly name: string;
  readonly isRequired: boolean;
  readonly schema: Schema;
  /** How a parameter, or a field of a form, becomes text. */
  readonly style?: Style | undefined;
}

/** For `color: { r: 1 }`: `r=1`, `color[r]=1`, `color={"r":1}`, or `color=r,1` with these signs. */
export type Style =
  | 'spread'
  | 'deep'
  | 'json'
  | { readonly prefix: string; readonly afterKey: string; readonly separator: string };

export type Encoding = 'json' | 'form' | 'multipart';

export interface Operation {
  readonly method: string;
  /** As in `/pets/{id}`. */
  readonly path: string;
  readonly id: string | undefined;
  /** Set if it has a server of its own. */
  readonly basePath?: string | undefined;
  /** Set if it comes from the route table, which says little about its input. */
  readonly isUndescribed?: boolean;
  /** These three grow with what the application turns out to read. */
  parameters: Readonly<Record<'path' | 'query' | 'header' | 'cookie', readonly Field[]>>;
  body: Schema | undefined;
  encoding: Encoding;
  /** Set for a kind of JSON, such as `application/merge-patch+json`. */
  readonly mediaType?: string | undefined;
  /** Where its response has parameters of other operations. */
  readonly links: readonly {
    readonly to: string;
    readonly parameter: string;
    readonly keys: readonly string[];
  }[];
}

export interface Description {
  /** What may come before each path. */
  readonly basePaths: readonly string[];
  readonly operations: readonly Operation[];
  /** The headers that its security schemes name. */
  readonly keyHeaders: readonly string[];
  readonly warnings: readonly string[];
}

export interface DescriptionText {
  /** Its file, or its URL in the simulation. */
  readonly source: string;
  readonly text: string;
  /** Set for a file, which may refer to others in this folder. */
  readonly folder?: string;
}

export const MAX_DESCRIPTION_BYTES = 5_000_000;

export function isWriting({ method }: Pick<Operation, 'method'>): boolean {
  return method !== 'GET';
}

export function nameOperation({ method, path }: Operation): string {
  return `${method} ${path}`;
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isScalar(value: unknown): value is Scalar {
  return typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value);
}
