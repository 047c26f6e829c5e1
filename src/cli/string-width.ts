import { stripVTControlCharacters } from 'node:util';

/**
 * Returns the number of terminal columns that a piece of help text takes. The bundles use this in place of the
 * package `string-width`, with which yargs lays out its help. That package loads Unicode tables when it is
 * imported, which would add a sixth to the time of every short run, and our help has no wide characters.
 */
export default function stringWidth(text: string): number {
  return stripVTControlCharacters(text).length;
}
