/** Reads the lines that the framework's `Log` writes for a node: `ADDRESS [TICK] TEXT`. */

const WRITER = /^\s*(\d+)\.[-\d.]+:-?\d+\s*\[/;
const MEMBER_LINE = /^[^\]]*\] Node (\d+)\.0\.0\.0:\d+ (joined|removed) at time/;
const RESULT_LINE =
  /^[^\]]*\] (?<role>server|coordinator): (?<kind>\w+) (?<result>success|fail) at time \d+, transID=(?<transaction>-?\d+), key=(?<key>.*?)(?:, value=(?<value>.*))?$/s;

export interface ResultLine {
  readonly role: 'server' | 'coordinator';
  readonly kind: string;
  readonly result: 'success' | 'fail';
  readonly transaction: string;
  readonly key: string;
  readonly value: string | undefined;
}

/** Returns the ID in the line's address. */
export function readWriter(line: string): number | undefined {
  const [, id] = WRITER.exec(line) ?? [];
  return id === undefined ? undefined : Number(id);
}

export function readMemberLine(
  line: string,
): { readonly member: number; readonly verb: 'joined' | 'removed' } | undefined {
  const [, member, verb] = MEMBER_LINE.exec(line) ?? [];
  return verb === 'joined' || verb === 'removed' ? { member: Number(member), verb } : undefined;
}

export function readResultLine(line: string): ResultLine | undefined {
  return RESULT_LINE.exec(line)?.groups as ResultLine | undefined;
}
