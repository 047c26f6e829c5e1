import { writeFileSync } from 'node:fs';
import { escapeDirection } from '../../../base/lib/terminal-codes.ts';
import { explainSystemError } from '../../../base/os/system-error.ts';
import { out } from '../../../cli/output.ts';

export const FILE = 'orrery.yaml';

export function printScenario(text: string): void {
  // The draft has stand-ins in place of the secrets, and the user must see them as they are.
  out.writeVerbatim(escapeDirection(`Wrote ${FILE}:\n\n${text.replace(/^(?=.)/gm, '  ')}\n`));
}

export function writeScenario(text: string): void {
  explainSystemError(
    () => writeFileSync(FILE, text),
    (reason) => `cannot write ${FILE}: ${reason}; run init where you may write`,
  );
}
