import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { tryParseJson } from '../../../base/lib/json.ts';
import { STORAGES } from './engine.ts';
import { replaceFileSync } from './replace-file.ts';
import { createCorruptError, createFormatError } from './storage-error.ts';

const FORMAT_VERSION = 1;

const identitySchema = v.strictObject({
  /** The format version of the whole data folder. */
  format: v.number(),
  cluster: v.string(),
  storage: v.picklist(STORAGES),
  node: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(0x7fff_ffff)),
  /** The node's boot count, including the current run. */
  incarnation: v.pipe(v.number(), v.integer(), v.minValue(1)),
  /** The cluster's replication factor, fixed when the cluster is founded. */
  replicas: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1))),
  /** Whether this node founded the cluster. */
  founder: v.boolean(),
  /** Last known addresses of other nodes. */
  peers: v.array(v.strictObject({ node: v.number(), incarnation: v.number(), address: v.string() })),
});

/** The contents of `node.json`, which records which node and cluster a data folder belongs to. */
export type Identity = Omit<v.InferOutput<typeof identitySchema>, 'format'>;

const getIdentityPath = (folder: string): string => join(folder, 'node.json');

/** Reads `node.json`. Returns undefined if it does not exist; throws `StorageError` if it is invalid. */
export function readIdentity(folder: string): Identity | undefined {
  const path = getIdentityPath(folder);
  if (!existsSync(path)) return undefined;
  const json = tryParseJson(readFileSync(path, 'utf8'));
  // Check the version first, because another format may not match the schema.
  const versioned = v.safeParse(v.object({ format: v.number() }), json);
  if (versioned.success && versioned.output.format !== FORMAT_VERSION)
    throw createFormatError(path, versioned.output.format, FORMAT_VERSION);
  const identity = v.safeParse(identitySchema, json);
  if (identity.success) return identity.output;
  const [issue] = identity.issues;
  throw createCorruptError(path, `cannot be read (${v.getDotPath(issue) ?? 'file'}: ${issue.message})`);
}

/** Writes `node.json` atomically and durably. */
export function writeIdentity(folder: string, identity: Identity): void {
  const json = JSON.stringify({ format: FORMAT_VERSION, ...identity }, undefined, 2);
  replaceFileSync(getIdentityPath(folder), `${json}\n`);
}
