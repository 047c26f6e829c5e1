/** Implements `put`, `delete` and `list`. */

import { isUtf8 } from 'node:buffer';
import { stringifyDeep } from '../../../base/lib/json.ts';
import type { Level } from '../../../base/model/operation.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { parseDuration, parseInteger } from '../../../base/os/parse-number.ts';
import { readPipedBytes } from '../../../base/os/read-stream.ts';
import { badInput, badUsage } from '../../../base/os/user-error.ts';
import { PIPED_VALUE } from '../../../cli/arguments.ts';
import type { ListEntry } from '../../client/key-page.ts';
import { type ListOptions, ListRefusedError } from '../../client/list.ts';
import { LIMITS } from '../../server/limits.ts';
import { computeEtag } from '../../server/rest/etag.ts';
import { err, out } from './escaped-output.ts';
import {
  type ClientFlags,
  checkFlagLength,
  createClient,
  exitStatusFor,
  formatProblem,
  parseValueArgument,
  sendAndPrint,
  withRequestErrors,
} from './request.ts';

interface KeyFlags extends ClientFlags {
  readonly level: Level | undefined;
  /** The condition: the key must hold this value. */
  readonly ifValue: string | undefined;
}

interface PutFlags extends KeyFlags {
  readonly key: string;
  readonly value: string;
  readonly text: boolean | undefined;
  readonly ttl: string | undefined;
  readonly keepTtl: boolean | undefined;
  readonly ifAbsent: boolean | undefined;
  readonly ifPresent: boolean | undefined;
}

export async function put(flags: PutFlags): Promise<ExitStatus> {
  const { key, level, keepTtl, ifValue } = flags;
  const parse = flags.text === true ? String : parseValueArgument;
  const ttlMs = flags.ttl === undefined ? undefined : parseDuration(flags.ttl, '--ttl', LIMITS.ttlMs);
  const client = createClient(flags);
  const value = parse(flags.value === PIPED_VALUE ? await readStandardInput() : flags.value);
  if (flags.ifAbsent === true) return sendAndPrint(client, () => client.create(key, value, { ttlMs }));
  const condition = flags.ifPresent === true ? { etag: '*' } : toCondition(ifValue, parse);
  return sendAndPrint(client, () => client.put(key, value, { level, ttlMs, keepTtl, ...condition }));
}

export function deleteKeys(
  flags: KeyFlags & { readonly key: string | undefined; readonly prefix: string | undefined },
): Promise<ExitStatus> {
  const { key, prefix, level, ifValue } = flags;
  checkFlagLength('--prefix', prefix);
  const client = createClient(flags);
  if (prefix !== undefined) return sendAndPrint(client, () => client.deletePrefix(prefix, { level }));
  if (key === undefined) throw badUsage('delete needs a key, or --prefix');
  const condition = toCondition(ifValue, parseValueArgument);
  return sendAndPrint(client, () => client.delete(key, { level, ...condition }));
}

/** Prints one line per key, until there are no more or stdout is closed. */
export async function list(
  flags: ClientFlags &
    Omit<ListOptions, 'limit'> & { readonly limit: string | undefined; readonly json: boolean | undefined },
): Promise<ExitStatus> {
  const { prefix, start, end, reverse, values, level } = flags;
  // The empty prefix matches all keys.
  checkFlagLength('--prefix', prefix || undefined);
  checkFlagLength('--start', start);
  checkFlagLength('--end', end);
  if (start !== undefined && end !== undefined && start > end)
    throw badUsage('--start is after --end: swap them; to list backwards, add --reverse');
  const limit =
    flags.limit === undefined ? undefined : parseInteger(flags.limit, '--limit', 1, Number.MAX_SAFE_INTEGER);
  const options = { prefix, start, end, reverse, values, level, limit };
  const client = createClient(flags);
  try {
    await withRequestErrors(async () => {
      for await (const entry of client.list(options)) {
        out.lines([flags.json === true ? stringifyDeep(entry) : formatEntry(entry)]);
        if (!out.isOpen) break;
      }
    });
  } catch (error) {
    if (!(error instanceof ListRefusedError)) throw error;
    err.line(formatProblem(error.status, error.message));
    if (error.status >= 500) await client.printAdvice(undefined, error.message);
    return exitStatusFor(error.status);
  }
  return EXIT.ok;
}

function formatEntry({ key, value }: ListEntry): string {
  return value === undefined ? key : `${key} = ${stringifyDeep(value)}`;
}

/** Returns the option with the ETag that a node gives to this value. */
function toCondition(text: string | undefined, parse: (text: string) => unknown): { readonly etag?: string } {
  return text === undefined ? {} : { etag: computeEtag(stringifyDeep(parse(text))) };
}

async function readStandardInput(): Promise<string> {
  const bytes = await readPipedBytes();
  if (isUtf8(bytes)) return bytes.toString();
  throw badInput('standard input is not text in UTF-8: encode it first, for example with base64');
}
