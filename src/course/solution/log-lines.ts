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

/** What a line says that its node knows. */
export interface Claims {
  readonly members: readonly number[];
  readonly key: string | undefined;
  /** Whether a coordinator reports a success. */
  readonly isAcknowledged: boolean;
}

/** Reads as loosely as the course's scripts, so that no line earns points without being checked. */
export function readClaims(line: string): Claims {
  const addresses = /joined|removed/.test(line) ? [...line.matchAll(/(?<![\d.])(\d{1,5})\.0\.0\.0:/g)] : [];
  const [, result] = /(?:create|read|update|delete) (success|fail)/i.exec(line) ?? [];
  return {
    members: addresses.map(([, id]) => Number(id)),
    key: result && /key=(.*?)(?:, value=|$)/s.exec(line)?.[1],
    isAcknowledged: result?.toLowerCase() === 'success' && line.includes('coordinator'),
  };
}
