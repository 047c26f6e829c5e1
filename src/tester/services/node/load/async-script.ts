/** Matches an import such as `import http, { Agent } from "node:http";`. esbuild gives each its own line. */
const IMPORT_STATEMENT = /^import (?:([^;"]+) from )?"([^"]+)";$/gm;
const NOT_A_LINE_BREAK = /[^\n]/g;
/** Matches the bundle's exports, such as `export { start };`, which a script cannot have. */
const EXPORT_STATEMENT = /^export \{[^}]*\};$/gm;

/**
 * Converts an ES module bundle to the body of a function, so that a service with top-level `await` can run as
 * a script. A real module would see Node's globals instead of the simulated ones. Line numbers are preserved.
 */
export function wrapInAsyncFunction(moduleSource: string): string {
  const imports: string[] = [];
  const body = moduleSource
    .replace(IMPORT_STATEMENT, (text, bindings: string | undefined, specifier: string) => {
      imports.push(...createRequireStatements(bindings?.replace(/\s+/g, ' '), specifier));
      return text.replace(NOT_A_LINE_BREAK, '');
    })
    .replace(EXPORT_STATEMENT, (text) => text.replace(NOT_A_LINE_BREAK, ''));
  return `return (async () => { ${imports.join(' ')} ${body}\n})();`;
}

/**
 * Converts one import to `require` statements.
 * @param bindings such as `http, { Agent as Agent2 }` or `* as http`; `undefined` for a side-effect import
 */
function createRequireStatements(bindings: string | undefined, specifier: string): readonly string[] {
  const call = `require(${JSON.stringify(specifier)})`;
  if (bindings === undefined) return [`${call};`];
  const [, namedBindings] = /\{(.*)\}/.exec(bindings) ?? [];
  const defaultName = bindings.replace(/,?\s*\{.*\}/, '').replace(/^\* as /, '');
  return [
    ...(defaultName === '' ? [] : [`const ${defaultName} = ${call};`]),
    ...(namedBindings === undefined ? [] : [`const { ${namedBindings.replace(/ as /g, ': ')} } = ${call};`]),
  ];
}
