type Section = readonly string[];

/**
 * Joins sections of text, and cuts lines out of their middles until they fit.
 * @param cutOrder the same sections, with the least important first
 * @param path the file that has all lines
 */
export function fitSections(
  sections: readonly Section[],
  cutOrder: readonly Section[],
  maxLines: number,
  path: string,
): readonly string[] {
  let excess = sections.flat().length - maxLines;
  const shortened = new Map<Section, Section>();
  for (const section of cutOrder) {
    // One more line makes room for the remark.
    const count = Math.min(section.length, excess + 1);
    if (count < 2) continue;
    const start = (section.length - count) >> 1;
    shortened.set(section, section.toSpliced(start, count, `  … ${count} more lines are in ${path}`));
    excess -= count - 1;
  }
  return sections.flatMap((section) => shortened.get(section) ?? section);
}
