/** The script of `--from`: how it is run, and what is said if it fails. */

import { extname, relative } from 'node:path';
import { findLastError } from '../../../base/lib/error-cause.ts';
import { readText } from '../../../base/os/read-text.ts';
import { addSecrets, maskText } from '../../../base/os/secrets.ts';
import { badInput } from '../../../base/os/user-error.ts';
import { out } from '../../../cli/output.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { Recorded } from '../../race/flow/recorder.ts';
import { formatRefusal } from '../../race/flow/script.ts';
import type { SimulatedServer } from '../../race/flow/simulated-server.ts';
import { looksRandom, SECRET_NAME } from '../../services/load/hide-secret.ts';
import { listSecretParts } from '../../services/load/list-secrets.ts';
import { toRow } from '../../services/traffic/stored-data.ts';
import { FLOW_FILE } from './scenario-clients.ts';

const PROGRAMS = [
  [/^\.[cm]?js$/, 'node'],
  [/^\.py$/, 'python3'],
  [/^\.hurl$/, 'hurl'],
] as const;

/** Returns the words that run it in the scenario's folder. */
export function findGivenCommand(file: string, folder: string): readonly string[] {
  const path = relative(folder, file);
  if (path === FLOW_FILE || path.startsWith('../'))
    throw badInput(
      `--from: put ${file} into the folder of the scenario, under another name than ${FLOW_FILE}`,
    );
  const named = /^#!(.+)/.exec(readText(file, 'configuration'))?.[1]?.match(/\S+/g);
  return [...(named ?? [PROGRAMS.find(([pattern]) => pattern.test(extname(file)))?.[1] ?? 'bash']), path];
}

/** Returns its requests, with undefined for those to other services. Their secrets are masked from now on. */
export function playGivenScript(server: SimulatedServer, file: string): readonly (Recorded | undefined)[] {
  const { given, error } = server.readRecording();
  for (const { fields, headers, path } of given)
    for (const [name, value] of [
      ...toRow({ fields }),
      ...Object.entries(headers),
      ...new URLSearchParams(path.split('?')[1]),
      ...path.split(/[/?]/).map((part) => ['', part] as const),
    ])
      if (value && (SECRET_NAME.test(name.replaceAll(/\W/g, '_')) || looksRandom(value)))
        addSecrets([value, value.replace(/^\w+ /, '')].flatMap((text) => listSecretParts('secret', text)));
  const own = given.map((one) => (server.serves(new URL(one.origin)) ? one : undefined));
  const isAccepted = ({ status }: Recorded): boolean => status > 0 && status < 400;
  const refusals = given.flatMap((one, index) =>
    isAccepted(one)
      ? []
      : formatRefusal(`request ${index + 1}, ${one.method} ${one.origin}${one.path}`, {
          status: one.status,
          body: one.text,
        }),
  );
  const isShell = server.givenCommand?.slice(0, -1).some((word) => word.endsWith('sh'));
  const lineEndings =
    isShell && readText(file, 'configuration').includes('\r\n')
      ? [
          `${file} has Windows line endings (CRLF), which a shell takes for part of each command; save it with LF`,
        ]
      : [];
  if (error === undefined && own.some((one) => one && isAccepted(one))) {
    out.line(`Played ${file}: ${given.length - refusals.length} of ${given.length} requests succeed.`);
    out.lines([...refusals.slice(0, 1), ...lineEndings].map((line) => `  warning: ${line}`));
    return own;
  }
  const [reason, ...printed] = maskText(error ?? 'none of its requests succeeds')
    .trim()
    .split('\n');
  const causes = new Set([
    refusals[0],
    refusals.at(-1),
    findLastError(printed) ?? printed.at(-1),
    ...lineEndings,
  ]);
  throw badInput(
    [
      `${file} fails: ${reason}`,
      ...[...causes].flatMap((line) => (line ? `  ${sanitize(line)}` : [])),
      `Correct it, and run this command again. It must call ${server.url.origin} with Node, or with a program that follows http_proxy, such as curl.`,
      "Its variables come from env and envFile of the scenario's client, not from your shell.",
    ].join('\n'),
  );
}
