/** Commands are split into words and run without a shell. This finds those that seem to expect one. */

import { listCommands } from './actions.ts';
import { removePlaceholders, SCRIPT } from './placeholders.ts';
import type { ServiceHost } from './services.ts';
import { ROUTE_NAMES } from './store-api.ts';

const QUOTED = /"(?:[^"\\]|\\.)*"|'[^']*'|\\./gs;
/** In a URL, `?`, `&` and brackets are meant literally. */
const URL = /(?<!\S)(?:\w+:\/\/|[\w.:{}/-]+\?\w+=)(?:(?!&&)[^\s'"\\$;|<>])*/g;
const SYNTAX = /[|&;<>]+|[*?`]|\[[\w!^-]+\]|\$(?:\(|\{\w+\}?|[A-Za-z_]\w*)|(?<!\S)~(?=\/)/;
/** Within double quotes, a name in lower case is more likely an operator of a query, such as `$set`. */
const QUOTED_VARIABLE = /(?<!\\)\$(?:\{[A-Z_]\w*\}|[A-Z_]\w*)/;

/** If the command has an operator, glob or variable that nothing expands, says so, and gives the line to write in YAML. */
export function adviseOnShell(command: string): string | undefined {
  const unquoted = removePlaceholders(command)
    .replace(QUOTED, (part) =>
      part.startsWith('"') && !SCRIPT.test(command) ? `${QUOTED_VARIABLE.exec(part) ?? ''}.` : '.',
    )
    .replace(URL, '');
  const [syntax] = SYNTAX.exec(unquoted) ?? [];
  if (syntax === undefined) return undefined;
  const script = command
    .trim()
    .replace(new RegExp(`${QUOTED.source}|(${URL.source})`, 'gs'), (part, url) => (url ? `"${url}"` : part));
  const line = JSON.stringify(`sh -c '${script.replaceAll("'", `'\\''`)}'`);
  return `${syntax} needs a shell, so write ${line}, or put it in single quotes if it is meant literally`;
}

/** Returns a remark for each such command of an action, of a state or of the workload, and for escapes that nothing expands. */
export function listShellRemarks(hosts: readonly ServiceHost[]): readonly string[] {
  const remarks = new Set<string>();
  const check = (owner: string, command = ''): void => {
    const advice = adviseOnShell(command);
    if (advice !== undefined) remarks.add(`in ${owner}, ${advice}`);
  };
  for (const { process: plan } of hosts) {
    for (const [name, action] of Object.entries(plan?.actions ?? {}))
      for (const command of listCommands(action)) check(`the action ${name}`, command);
    check(`the state of ${plan?.service}`, plan?.state);
    const tcp = plan?.use === 'workload' ? plan.tcp : undefined;
    for (const name of ROUTE_NAMES.filter((one) => /\\[rn]/.test(tcp?.[one]?.send ?? '')))
      remarks.add(
        `in workload.tcp.${name}, \\r and \\n are sent as they stand; for line breaks, YAML needs double quotes`,
      );
    const cli = plan?.use === 'workload' ? plan.cli : undefined;
    // The requests to a REPL are typed into it, and are no commands.
    if (cli?.shell !== undefined) check('workload.command.shell', cli.shell);
    else for (const name of ROUTE_NAMES) check(`workload.command.${name}`, cli?.[name]?.send);
  }
  return [...remarks];
}
