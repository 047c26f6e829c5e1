/** Lists the requests other than HTTP by which a store may write and read, the likeliest first. */
import type { Folder } from '../folder.ts';
import { type GrpcRequests, listGrpcRequests } from './grpc-requests.ts';
import { findWorkingFolder } from './readme.ts';
import { readShownRequests, type ShownRequests, type TextRequests } from './shown-requests.ts';

/** A field of a scenario's `workload`. */
type RequestGuess =
  | { readonly tcp: TextRequests }
  | { readonly command: TextRequests & { readonly shell?: string; readonly cwd?: string } }
  | { readonly grpc: GrpcRequests };

export interface Guesses {
  readonly shown: ShownRequests;
  readonly guesses: readonly RequestGuess[];
}

const USUAL_LINES = ['SET GET', 'PUT GET', 'put get', 'set get'].map((verbs) => {
  const [put, read] = verbs.split(' ');
  return { put: `${put} {key} {value}`, read: `${read} {key}` };
});
const ETCDCTL = 'etcdctl --endpoints {host}:{port}';
const ETCD = { put: `${ETCDCTL} put {key} {value}`, read: `${ETCDCTL} get --print-value-only {key}` };

/** @param commands those of the nodes */
export function guessRequests(project: Folder, commands: readonly string[]): Guesses {
  const shown = readShownRequests(project);
  const usual = USUAL_LINES.filter(({ put }) => shown.lines.every((lines) => lines.put !== put));
  const typed = shown.lines.length > 0 ? shown.lines : usual;
  const locate = (command: string): { readonly cwd?: string } => {
    const cwd = findWorkingFolder(command, project);
    return cwd === '.' ? {} : { cwd };
  };
  const shells = shown.shells.flatMap((shell) =>
    typed.map((lines) => ({ command: { ...locate(shell), shell, ...lines } })),
  );
  // A client that takes no address may reach only one node.
  const addressed = shells.filter(({ command }) => /\{(host|port)\}/.test(command.shell));
  const guesses = [
    ...(commands.some((command) => /^etcd\b/.test(command)) ? [{ command: ETCD }] : []),
    ...listGrpcRequests(project).map((grpc) => ({ grpc })),
    ...shown.lines.map((tcp) => ({ tcp })),
    ...shown.commands.map((command) => ({ command: { ...locate(command.put), ...command } })),
    ...addressed,
    ...usual.map((tcp) => ({ tcp })),
    ...shells.filter((shell) => !addressed.includes(shell)),
  ];
  return { shown, guesses };
}
