/** A request of a flow, with the places in earlier responses from which its values come. */

import type { DatabasePlan } from '../../plan/services.ts';
import type { Reply } from '../play/fetch.ts';
import type { Encoding, Operation, Scalar, Schema } from './description.ts';
import type { Report } from './hook/report.ts';
import type { Recorded } from './recorder.ts';

export interface User {
  /** Of its variable in the script. */
  readonly name: string;
  readonly email: string;
  readonly username: string;
  /** It changes if the sign-up refuses it. */
  password: string;
  /** Where the owner's script has sent these three. The flow refers to those places. */
  readonly origins?: readonly Reference[];
}

/** A value of an earlier response. */
export class Reference {
  readonly step: Step;
  readonly keys: readonly (string | number)[];
  readonly value: Scalar;
  /** If it is set, the value is its first group in the text there. */
  readonly pattern: RegExp | undefined;

  constructor(step: Step, keys: Reference['keys'], value: Scalar, pattern?: RegExp) {
    this.step = step;
    this.keys = keys;
    this.value = value;
    this.pattern = pattern;
  }

  /** Of its field, or of its list. */
  get name(): string {
    return this.keys.findLast((key) => typeof key === 'string') ?? '';
  }
}

/** In JSON. A number would round such an ID. */
export const LONG_INTEGER = /(?<=\w": ?)\d{16,}(?![\d.e])/g;

/** An image of one pixel, which most uploads accept. */
export const IMAGE_BASE64 =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==';
export const IMAGE: unique symbol = Symbol('image');

export type Value = Scalar | Reference | typeof IMAGE | readonly Value[] | Values;
export type Values = ReadonlyMap<string, Value>;

/** A change in a database that gives a user a role. */
export type Grant = ServerGrant | SqliteGrant;

export interface ServerGrant {
  readonly kind: 'server';
  readonly server: DatabasePlan;
  readonly port: number;
  readonly database: string;
  /** SQL, or a command of MongoDB as JSON. */
  readonly command: string;
}

export interface SqliteGrant {
  readonly kind: 'sqlite';
  readonly service: string;
  readonly host: number;
  /** SQL. */
  readonly command: string;
  /** Commands for that host: one that changes the user's row, and one that changes it once the user signs up. */
  readonly now: string;
  readonly ready: string;
}

export interface Request {
  readonly user: User;
  /** Absent for a link in a mail. */
  readonly operation?: Operation | undefined;
  readonly method: string;
  /** Its path and query. Texts are encoded already, and so is a reference that begins it. */
  readonly target: readonly (string | Reference)[];
  readonly headers?: Values;
  readonly body?: Value | undefined;
  readonly encoding?: Encoding;
  /** Whether it has the marks for the hook. */
  readonly isWatched?: boolean;
  /** Whether it lists the user's mails. */
  readonly isMailbox?: boolean;
  /** Set if it is no request, and gives the user a role in the database. */
  readonly grant?: Grant | undefined;
}

/** A reply, with what the simulation has shown of its handler. */
export interface ObservedReply extends Reply {
  readonly reports?: readonly Report<Schema>[];
  /** The error of a database, or the one that the application has printed. */
  readonly cause?: string | undefined;
  /** Whether it has tried to write to a database, and has changed nothing. */
  readonly isFutile?: boolean;
}

export interface Step extends Request {
  readonly bytes: string;
  readonly reply: ObservedReply;
  /** The body of the reply, if it is JSON. Otherwise the `id` at the end of its `Location`. */
  readonly data: unknown;
  /** Set if the script waits before it, since an earlier request may still be at work after its response. */
  needsPause?: boolean;
  /** Set if the owner's script sends it. */
  readonly given?: Recorded & { readonly index: number };
  /** How the flow refers to `data`, if that comes from the owner's script. */
  readonly expression?: string;
  /** The header that its user sends from now on. */
  credential?: { readonly header: string; readonly prefix: string; readonly token: Reference } | undefined;
}

export function toOrigin({ origins }: User, value: Scalar): Scalar | Reference {
  return origins?.find((one) => `${one.value}` === value) ?? value;
}

export function listReferences(value: Value): readonly Reference[] {
  if (value instanceof Reference) return [value];
  return typeof value === 'object' ? [...value.values()].flatMap(listReferences) : [];
}

/** Returns the earlier steps whose responses a step uses. */
export function listSources({ target, headers, body }: Step): readonly Step[] {
  return listReferences([target, headers ?? [], body ?? []]).map(({ step }) => step);
}

export function findSqliteGrant(steps: readonly Pick<Step, 'grant'>[]): SqliteGrant | undefined {
  return steps.map(({ grant }) => grant).find((grant) => grant?.kind === 'sqlite');
}

export function toPlain(value: Value, resolve = (reference: Reference): unknown => reference.value): unknown {
  if (value instanceof Reference) return resolve(value);
  if (value instanceof Map)
    return Object.fromEntries([...value].map(([name, member]) => [name, toPlain(member, resolve)]));
  return Array.isArray(value) ? value.map((item) => toPlain(item, resolve)) : value;
}

export function encodeText(value: unknown): string {
  return encodeURIComponent(`${Buffer.from(String(value))}`);
}

/** A user sends such a header of a response back in later requests. */
export const TOKEN_HEADER: RegExp = /^authorization$|-token$/;
