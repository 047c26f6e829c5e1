/** A position in a testcase file; lines and columns count from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** One error found in a testcase. */
export interface Diagnostic {
  readonly place: Place;
  readonly problem: string;
  /** A description of the valid values, printed after "allowed: ". */
  readonly allowed: string;
  /** The keys and indexes that lead to the offending field. Absent for syntax errors. */
  readonly path?: readonly (string | number)[];
}

/** An error that belongs to a specific field. */
export type FieldDiagnostic = Diagnostic & Required<Pick<Diagnostic, 'path'>>;

/** Limit on the errors listed in a message. A file with more is probably not a testcase at all. */
const MAX_SHOWN_ERRORS = 20;

/** Thrown for an invalid testcase. The CLI prints the message without a stack trace and exits with status 3. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
  /** The position of the first error. */
  readonly place: Place;
  readonly allowed: string;
  /** All errors that belong to a field, which excludes syntax errors. */
  readonly diagnostics: readonly FieldDiagnostic[];

  /** Takes the first error and, optionally, the full list starting with it. The message has a line per error. */
  constructor(
    place: Place,
    problem: string,
    allowed: string,
    diagnostics: readonly Diagnostic[] = [{ place, problem, allowed }],
  ) {
    const hiddenCount = diagnostics.length - MAX_SHOWN_ERRORS;
    const hiddenText =
      hiddenCount > 0 ? [`${place.file}: ${hiddenCount} more, to be shown when these are corrected`] : [];
    super([...diagnostics.slice(0, MAX_SHOWN_ERRORS).map(formatDiagnostic), ...hiddenText].join('\n'));
    this.place = place;
    this.allowed = allowed;
    this.diagnostics = diagnostics.filter(
      (diagnostic): diagnostic is FieldDiagnostic => diagnostic.path !== undefined,
    );
  }
}

/** Throws a `ScenarioError` with the given errors, deduplicated and in file order. No-op for an empty list. */
export function throwIfErrors(diagnostics: readonly Diagnostic[]): void {
  const sorted = diagnostics.toSorted(({ place: a }, { place: b }) => a.line - b.line || a.column - b.column);
  const messages = sorted.map(formatDiagnostic);
  const unique = sorted.filter(
    (diagnostic, index) => messages.indexOf(formatDiagnostic(diagnostic)) === index,
  );
  const [first] = unique;
  if (first !== undefined) throw new ScenarioError(first.place, first.problem, first.allowed, unique);
}

function formatDiagnostic({ place, problem, allowed }: Diagnostic): string {
  return `${place.file}:${place.line}:${place.column}: ${problem}; allowed: ${allowed}`;
}
