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

/** A verdict must not depend on what is installed, so a program is known by its name alone. */
const PROGRAM =
  /^(?:(?:ba|da|z)?sh|awk|cat|cmp|cp|curl|cut|diff|du|echo|env|find|grep|head|java|jq|ln|ls|md5sum|mkdir|mongosh|mv|mysql|nats|nc|node|perl|printf|psql|python3?|rm|ruby|sed|sha\d+sum|sleep|sort|sqlite3|stat|tail|tar|touch|wc|wget|\w+(?:-cli|ctl)|\.\/[\w-]+(?:\.(?:sh|py|rb|pl))?|[\w/]*\/s?bin\/[\w.-]+)$/;

/** Returns the program that begins a later line without indentation. Without a shell, that line only adds arguments. */
export function findSecondCommand(command: string): string | undefined {
  const [first, ...later] = command.trim().replace(QUOTED, '.').match(/^\S+/gm) ?? [];
  return later.find((word) => PROGRAM.test(word) || (word === first && word !== '.'));
}

/** If the command has an operator, glob, variable or second command that nothing expands, says so, and gives the line to write in YAML. */
export function adviseOnShell(command: string): string | undefined {
  const unquoted = removePlaceholders(command)
    .replace(QUOTED, (part) =>
      part.startsWith('"') && !SCRIPT.test(command) ? `${QUOTED_VARIABLE.exec(part) ?? ''}.` : '.',
    )
    .replace(URL, '');
  const [[syntax], program] = [SYNTAX.exec(unquoted) ?? [], findSecondCommand(command)];
  if ((syntax ?? program) === undefined) return undefined;
  const script = command
    .trim()
    .replace(new RegExp(`${QUOTED.source}|(${URL.source})|(\\n[ \\t]+)`, 'gs'), (part, url, indent) =>
      url ? `"${url}"` : indent ? ' ' : part,
    );
  const line = JSON.stringify(`sh -c '${script.replaceAll("'", `'\\''`)}'`);
  if (syntax === undefined)
    return `the second command, ${program}, needs a shell, so write ${line}, or indent it if it is meant as an argument`;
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
