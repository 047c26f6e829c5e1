/** Reads programs with `readelf`, `addr2line` and `nm`. Addresses are those in the file, before it is loaded. */
import { execFileSync } from 'node:child_process';
import { basename, join, normalize } from 'node:path';

/** Two slow calls must end before the watchdog of the run does. */
const TIMEOUT_MS = 20_000;
const MAX_OUTPUT_BYTES = 500_000_000;

export interface Statement {
  readonly address: number;
  /** Complete for Go. For other languages, only its last part is reliable. */
  readonly path: string;
  readonly line: number;
}

export interface CodeFrame {
  readonly name: string;
  readonly path: string;
  readonly line: number;
}

export interface CodeSection {
  readonly address: number;
  readonly offset: number;
  readonly size: number;
}

export function runTool(tool: string, args: readonly string[], input = ''): string {
  // Without DEBUGINFOD_URLS, the tools ask no server for debug information.
  const env = { PATH: process.env['PATH'], LC_ALL: 'C' };
  const limits = { timeout: TIMEOUT_MS, maxBuffer: MAX_OUTPUT_BYTES };
  return execFileSync(tool, args, {
    ...limits,
    env,
    input,
    encoding: 'utf8',
    stdio: ['pipe', 'pipe', 'ignore'],
  });
}

export function readTextSection(program: string): CodeSection {
  const fields = / \.text +PROGBITS +(\w+) (\w+) (\w+)/.exec(runTool('readelf', ['-SW', program])) ?? [];
  const [, address = 0, offset = 0, size = 0] = fields.map((field) => Number.parseInt(field, 16));
  return { address, offset, size };
}

export function readSymbols(
  program: string,
  scope: 'exported' | 'all',
  names: readonly string[],
): readonly (number | undefined)[] {
  const text = runTool('nm', [...(scope === 'all' ? [] : ['-D']), '--defined-only', program]);
  return names.map(
    (name) => Number(`0x${new RegExp(`^(\\w+) . ${name}$`, 'm').exec(text)?.[1]}`) || undefined,
  );
}

/** Returns where the statements of the files with these base names begin, in the order of the line table. */
export function readStatements(
  program: string,
  text: CodeSection,
  names: ReadonlySet<string>,
): readonly Statement[] {
  const table = runTool('readelf', ['-W', '--debug-dump=decodedline', program]);
  const statements: Statement[] = [];
  let path = '';
  let firstFiles: ReadonlyMap<number, string> | undefined;
  let start: number | undefined;
  const rows = /^(?:(\S+(?: \S+)*?) +(\d+|-) +(0x\w+|0)\b[ \d]*(x)?|(?:CU: )?(.+):(?:\[\+\+\])?)$/gm;
  for (const [, file = '', line, hex, isStatement, heading] of table.matchAll(rows)) {
    if (heading !== undefined) path = heading;
    else if (line === '-') {
      // The end of a sequence is the first address after its code.
      while (statements.at(-1)?.address === Number(hex)) statements.pop();
      [path, start] = ['', undefined];
    } else {
      start ??= Number(hex);
      // The linker moves the sequences of discarded functions to address 0, from where they may overlap real code.
      const isLinked = start >= text.address && start < text.address + text.size;
      if (!isStatement || !isLinked || line === '0' || !names.has(basename(file))) continue;
      if (file.endsWith('.go') && !path.endsWith(file)) {
        firstFiles ??= readFirstFiles(program);
        path = firstFiles.get(start) ?? '';
      }
      statements.push({
        address: Number(hex),
        path: path.endsWith(file) ? normalize(path) : file,
        line: Number(line),
      });
    }
  }
  return statements;
}

/** A sequence begins in file 1 of its unit, whose folder the decoded table omits. Returns that path by the sequence's address. */
function readFirstFiles(program: string): ReadonlyMap<number, string> {
  const units = runTool('readelf', ['-W', '--debug-dump=rawline', program]).split('The Directory Table');
  return new Map(
    units.flatMap((unit) => {
      const [folders = '', files = ''] = unit.split('The File Name Table');
      const [, folder, name = ''] = /^ +1\t(?:\(\w+\)\t)?(\d+).*\t(.+)$/m.exec(files) ?? [];
      const path = join(new RegExp(`^ +${folder}\t(?:.*\t)?(.+)$`, 'm').exec(folders)?.[1] ?? '', name);
      return [...files.matchAll(/set Address to (\w+)/g)].map(
        ([, address]) => [Number(address), path] as const,
      );
    }),
  );
}

/** Returns the function at each address, followed by those into which it was inlined. */
export function readFrames(
  program: string,
  addresses: readonly number[],
): ReadonlyMap<number, readonly CodeFrame[]> {
  if (addresses.length === 0) return new Map();
  const input = [...new Set(addresses)].map((address) => `${address.toString(16)}\n`).join('');
  const blocks = runTool('addr2line', ['-afiC', '-e', program], input).split(/^0x/m).slice(1);
  return new Map(
    blocks.map((block) => [
      Number.parseInt(block, 16),
      [...block.matchAll(/\n(.*)\n(.*):(\d+|\?).*/g)].map(([, name = '', path = '', line]) => ({
        name,
        path: normalize(path),
        line: Number(line) || 0,
      })),
    ]),
  );
}
