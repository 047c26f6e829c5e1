import { type Paint, PLAIN } from '../runner/report/terminal/paint.ts';
import { out } from './output.ts';

/**
 * Returns the functions that color terminal output, or no-ops if color is off. `--color` takes precedence
 * over FORCE_COLOR, then NO_COLOR (https://no-color.org), then terminal detection.
 */
export async function choosePaint(colorFlag: boolean | undefined): Promise<Paint> {
  if (!(colorFlag ?? wantsColour(process.env))) return PLAIN;
  const { Chalk } = await import('chalk');
  // Level 1: the 16 basic colors.
  const chalk = new Chalk({ level: 1 });
  return { good: chalk.green, bad: chalk.red, faint: chalk.dim, strong: chalk.bold };
}

function wantsColour(environment: NodeJS.ProcessEnv): boolean {
  const { FORCE_COLOR: forceColor, NO_COLOR: noColor, TERM: terminal } = environment;
  if (forceColor !== undefined) return forceColor !== '0' && forceColor !== 'false';
  if (noColor !== undefined && noColor !== '') return false;
  return terminal !== 'dumb' && out.isTerminal;
}
