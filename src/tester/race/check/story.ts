/** Picks the few statements that show a cause, for a race, a crash, and requests in turn. */
import type { WireProtocol } from '../../services/traffic/exchange.ts';
import { type Chain, type Clues, traceBack } from './chain.ts';
import type { Difference } from './differences.ts';
import { isWriting, type Observation, type Statement } from './observation.ts';
import {
  findBypassedBegin,
  findCrashPattern,
  findRacePattern,
  isDeadlocked,
  type Pattern,
} from './patterns.ts';
import type { Question } from './question.ts';

const MAX_STATEMENTS = 8;
const MAX_UNSENT = 2;

export interface Runs extends Pick<Clues, 'run' | 'heldAt'> {
  /** The right runs that are shown beside it. */
  readonly shown: readonly Observation[];
  readonly question: Question;
}

export interface Story {
  readonly pattern: Pattern | undefined;
  readonly chain: Chain;
  /** Of the servers at which it can be fixed. */
  readonly protocols: readonly WireProtocol[];
  /** In the order of the run. */
  readonly statements: readonly Statement[];
  /** The writes that a killed process would have gone on to send, and those of a job that came a second time. */
  readonly unsent: readonly Statement[];
  readonly resent: readonly Statement[];
}

export function listWrites(run: Observation | undefined): readonly Statement[] {
  return (
    run?.statements.filter(
      (write) => isWriting(write) && write.result?.error === undefined && write.result?.changedCount !== 0,
    ) ?? []
  );
}

/** Returns the statements of the first transaction that is left open. */
export function listOpen({ damage, statements }: Observation): readonly Statement[] {
  const last = statements[damage.find((one) => one.kind === 'open-transaction')?.statement ?? -1];
  return statements.filter(({ transaction }) => last !== undefined && transaction === last.transaction);
}

export function tellRace(
  { run, shown, heldAt, question }: Runs,
  differences: readonly Difference[],
  origin: Pick<Clues, 'table' | 'staleRead' | 'changedRead'>,
): Story {
  const { statements } = run;
  const chain = traceBack({ ...origin, run, differences, heldAt });
  const found = findRacePattern({ run, shown, question, chain, differences });
  const isSameJob =
    question.kind === 'job-hosts' &&
    (found === 'stale-check' || found === 'several-rows' || found === 'counter');
  const end = statements.findIndex(isDeadlocked);
  // The statement that closes the cycle may come after the one that fails.
  const locks = statements
    .slice(0, end < 0 ? 0 : end + 2)
    .filter(({ role, transaction }) => role === 'command' && transaction);
  const links = [
    ...Object.values(chain),
    ...locks.slice(-4),
    ...statements.filter(({ result, isBackground }) => result?.error && !isBackground),
  ];
  const all = statements.filter(({ isBackground, role }) => !isBackground && role === 'command');
  const picked = pickStatements(
    statements,
    chain.read && chain.write ? links : [...links, ...all.filter(isWriting), ...all],
  );
  const isOfRead = chain.read !== undefined && !isWriting(chain.read);
  return {
    chain,
    pattern: isSameJob ? 'job-on-two-hosts' : found,
    // A pool may deadlock before any request has sent more than BEGIN.
    protocols: (all.length > 0 ? all : statements).flatMap((one) =>
      !isOfRead || one === chain.read ? [one.protocol] : [],
    ),
    statements: picked,
    unsent: [],
    resent: [],
  };
}

export function tellCrash({ run, shown, question }: Runs, differences: readonly Difference[]): Story {
  const count = run.killed?.statementCount;
  const sent = run.statements.slice(0, count);
  const whole = listWrites(shown.at(-1));
  const pattern = findCrashPattern(run, whole, question);
  const begin =
    pattern === 'two-writes' && whole.every(({ protocol }) => protocol === 'postgres' || protocol === 'mysql')
      ? findBypassedBegin(sent)
      : undefined;
  const written = sortByDamage(sent.filter(isWriting).reverse(), differences);
  const resent = run.statements
    .slice(count)
    .filter(
      (one) =>
        question.kind === 'job-kill' &&
        one.isCommitted &&
        isWriting(one) &&
        written.some(({ shape }) => shape === one.shape),
    );
  return {
    chain: { write: written[0] },
    pattern: begin ? 'beside-transaction' : pattern,
    protocols: whole.map(({ protocol }) => protocol),
    statements: pickStatements(
      sent,
      [...(begin ? [begin] : []), ...written].slice(0, MAX_STATEMENTS - MAX_UNSENT),
    ),
    unsent: sortByDamage(shown.at(-1)?.statements.slice(count).filter(isWriting) ?? [], differences).slice(
      0,
      resent.length > 0 ? 0 : MAX_UNSENT,
    ),
    resent: sortByDamage(resent, differences).slice(0, 1),
  };
}

export function tellRepetition({ run, question }: Runs, differences: readonly Difference[]): Story {
  const open = differences.length === 0 ? listOpen(run) : [];
  const writes = sortByDamage(run.statements.filter(isWriting).reverse(), differences);
  const statements = pickStatements(run.statements, open.length > 0 ? open : writes);
  const repetition = question.kind === 'retry' && differences.length > 0 ? 'repeated' : undefined;
  return {
    chain: { write: open.at(-1) ?? writes[0] },
    pattern: open.length > 0 ? 'open-transaction' : repetition,
    protocols: statements.map(({ protocol }) => protocol),
    statements,
    unsent: [],
    resent: [],
  };
}

/** Puts the writes of the wrong tables first. */
function sortByDamage(
  writes: readonly Statement[],
  differences: readonly Difference[],
): readonly Statement[] {
  const isHarmful = ({ tables }: Statement): number =>
    Number(differences.some(({ table }) => tables.writes.includes(table)));
  return writes.toSorted((a, b) => isHarmful(b) - isHarmful(a));
}

/** Returns the first few of `wanted` and, if there is room, the ends of their transactions, in the order of the run. */
function pickStatements(
  statements: readonly Statement[],
  wanted: readonly (Statement | undefined)[],
): readonly Statement[] {
  const writing = new Set(wanted.flatMap((one) => (one && isWriting(one) && one.transaction) || []));
  const ends = statements.filter(
    ({ transaction = '', transactionEnd }) => transactionEnd && writing.has(transaction),
  );
  const picked = [...new Set([...wanted, ...ends])]
    .filter((one) => one !== undefined)
    .slice(0, MAX_STATEMENTS);
  return statements.filter((statement) => picked.includes(statement));
}
