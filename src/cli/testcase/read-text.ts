import { readInChunks } from '../read-in-chunks.ts';
import { badInput } from '../user-error.ts';

/** Maximum size of a testcase, far above any real one, so that reading a wrong file or an endless device ends. */
export const MAX_CHARACTERS = 1 << 20;

/** @throws UserError if the file cannot be read, is too long or is not text */
export function readTestcaseText(file: string): string {
  let text = '';
  readInChunks(file, 'a testcase file that can be read', (chunk) => {
    text += chunk;
    if (text.length > MAX_CHARACTERS)
      throw badInput(
        `${file}:1:1: longer than ${MAX_CHARACTERS} characters; allowed: a testcase, a text file`,
      );
  });
  return text;
}
