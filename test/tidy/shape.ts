import ts from 'typescript';
import type { Rule } from './offence.ts';

/** The entries of the package, which export all that is public. */
export const ENTRY = /^src\/api\/(index|check|client)\.ts$/;

/** Rules on single nodes; the source file itself is the first node. */
export const SHAPE_RULES: readonly Rule[] = [barrel, defaultExport, anyType, bangMark, enumeration, loneTest];

/** What is wrong with the name of a file or of a folder on the way to it. */
export function nameFault(path: string): string | undefined {
  if (ENTRY.test(path)) return undefined;
  const vague = path
    .split('/')
    .find((part) => /(^|[-.])(utils?|helpers?|common|managers?)([-.]|$)|^(types|index)\.ts$/i.test(part));
  return vague === undefined ? undefined : `${path}: ${vague} names no idea`;
}

function barrel(node: ts.Node): string | undefined {
  if (ts.isExportDeclaration(node) && node.moduleSpecifier && !node.exportClause)
    return 're-exports a whole file';
  if (!ts.isSourceFile(node) || ENTRY.test(node.fileName) || node.statements.length === 0) return undefined;
  const own = node.statements.filter(
    (part) =>
      !(ts.isImportDeclaration(part) && part.importClause) &&
      !(ts.isExportDeclaration(part) && part.moduleSpecifier),
  );
  return own.length === 0 ? 'only passes on what others export' : undefined;
}

/** A tool's configuration must export a default. So must a file that describes a package, or stands in for one. */
function defaultExport(node: ts.Node): string | undefined {
  if (/(\.config|\.d|\/string-width)\.ts$/.test(node.getSourceFile().fileName)) return undefined;
  const isDefault =
    ts.isExportAssignment(node) ||
    (ts.isExportSpecifier(node) && node.name.text === 'default') ||
    hasModifier(node, ts.SyntaxKind.DefaultKeyword);
  return isDefault ? 'exports a default' : undefined;
}

function anyType(node: ts.Node): string | undefined {
  return node.kind === ts.SyntaxKind.AnyKeyword ? 'says any' : undefined;
}

/** `x!` and `field!: T` both silence the compiler about what may be missing. */
function bangMark(node: ts.Node): string | undefined {
  const isDefinite =
    (ts.isPropertyDeclaration(node) || ts.isVariableDeclaration(node)) && node.exclamationToken;
  return ts.isNonNullExpression(node) || isDefinite ? 'asserts with !' : undefined;
}

function enumeration(node: ts.Node): string | undefined {
  return ts.isEnumDeclaration(node) ? 'declares an enum' : undefined;
}

/** `test.only` hides every other test; `test.skip` hides one. */
function loneTest(node: ts.Node): string | undefined {
  if (!ts.isPropertyAccessExpression(node) || !/^(only|skip)$/.test(node.name.text)) return undefined;
  return /^test\b/.test(node.expression.getText()) ? `leaves test.${node.name.text} behind` : undefined;
}

export function hasModifier(node: ts.Node, kind: ts.SyntaxKind): boolean {
  return ts.canHaveModifiers(node) && (node.modifiers?.some((modifier) => modifier.kind === kind) ?? false);
}
