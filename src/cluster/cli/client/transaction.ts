/** Implements `store txn` and `store locks`. */

import { stringifyDeep, tryParseJson } from '../../../base/lib/json.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { readPipedBytes } from '../../../base/os/read-stream.ts';
import { badInput, badUsage } from '../../../base/os/user-error.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { LockHolder } from '../../client/lock.ts';
import type { TransactionRequest } from '../../client/transaction.ts';
import type { CommandClient } from './command-client.ts';
import { out } from './escaped-output.ts';
import { formatIndentedTable } from './format-responses.ts';
import { parseValueArgument, printResponse, sendAndPrint, withRequestErrors } from './request.ts';

const EXAMPLE = '{"read":["a"],"put":[{"key":"b","value":1}]}';

export async function sendTransaction(
  client: CommandClient,
  argument: string | undefined,
): Promise<ExitStatus> {
  if (argument === undefined && process.stdin.isTTY)
    throw badUsage(`missing argument: a transaction, such as '${EXAMPLE}'`);
  const json = argument ?? new TextDecoder().decode(await readPipedBytes());
  const parsed = tryParseJson(json);
  const isObject = (part: unknown) => typeof part === 'object' && part !== null && !Array.isArray(part);
  const hasLists =
    isObject(parsed) &&
    Object.values(parsed as object).every((list) => Array.isArray(list) && !list.includes(null));
  if (!hasLists) throw badInput(`the transaction is not a JSON object of lists; allowed: such as ${EXAMPLE}`);
  // Throws for a number that would be changed.
  const request = parseValueArgument(json) as TransactionRequest;
  return sendAndPrint(client, () => client.txn(request));
}

export async function listLocks(
  client: CommandClient,
  { json }: { readonly json: boolean },
): Promise<ExitStatus> {
  type Page = {
    readonly locks: readonly (LockHolder & { readonly name: string })[];
    readonly cursor?: string;
  };
  const locks: Page['locks'][number][] = [];
  for (let path: string | undefined = '/locks'; path !== undefined;) {
    const pagePath: string = path;
    const answer = await withRequestErrors(() => client.ask('GET', pagePath));
    if (answer.status !== 200) return printResponse(client, answer);
    const page = answer.body as Page;
    locks.push(...page.locks);
    path = page.cursor === undefined ? undefined : `/locks?cursor=${page.cursor}`;
  }
  const rows = locks.map(({ name, holder, token, value }) =>
    [name, holder, `${token}`, stringifyDeep(value)].map(sanitize),
  );
  if (json) out.line(stringifyDeep({ locks }));
  else
    out.lines(
      rows.length === 0
        ? ['no lock is held']
        : formatIndentedTable([['lock', 'holder', 'token', 'value'], ...rows]),
    );
  return EXIT.ok;
}
