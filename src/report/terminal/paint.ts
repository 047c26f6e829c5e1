/**
 * Text styles for terminal output. Formatters take them as a parameter, so the CLI decides whether to use
 * ANSI colors.
 */
export interface Paint {
  readonly good: (text: string) => string;
  readonly bad: (text: string) => string;
  readonly faint: (text: string) => string;
  readonly strong: (text: string) => string;
}

const identity = (text: string): string => text;

/** Styles that leave text unchanged, for files and pipes. */
export const PLAIN: Paint = { good: identity, bad: identity, faint: identity, strong: identity };
