import type { Folder } from './folder.ts';

const CREATED_TABLE = /\bcreate\s+table\s+(?:if\s+not\s+exists\s+)?(?:\S+\.)?["`]?(\w+)/gi;
/** Files that undo a migration, or hold both directions for a tool to take apart. */
const UNDO_FILE = /[./_-](down|undo|rollback)\b/;
const UNDO_SECTION = /^--\s*(\+goose |\+migrate |migrate:)down/im;

/** Returns the file of SQL that creates a table, or any if none is given. A numbered one comes with its series. */
export function findSchemaFiles(project: Folder, table: string | undefined): readonly string[] {
  const files = project
    .listSources(5)
    .filter(
      (file) => file.endsWith('.sql') && !UNDO_FILE.test(file) && !UNDO_SECTION.test(project.peek(file)),
    );
  const found = files.find((file) =>
    [...project.peek(file).matchAll(CREATED_TABLE)].some(
      ([, name = '']) => (table ?? name).toLowerCase() === name.toLowerCase(),
    ),
  );
  if (found === undefined) return [];
  const getSeries = (file: string): string => file.replace(/(^|\/)V?\d.*/, '$1');
  return files
    .filter((file) => getSeries(file) === getSeries(found))
    .sort(new Intl.Collator('en', { numeric: true }).compare);
}
