import ts from 'typescript';
import type { Rule } from './offence.ts';

/** The entries of the package, which export all that is public. */
export const ENTRY = /^src\/(api\/check|\w+\/library)\.ts$/;

/** Rules on single nodes that Biome lacks; the source file itself is the first node. */
export const SHAPE_RULES: readonly Rule[] = [barrel, definiteAssignment, loneTest, forgottenProperty];

/** What is wrong with the name of a file or of a folder on the way to it. */
export function nameFault(path: string): string | undefined {
  if (ENTRY.test(path)) return undefined;
  const vague = path
    .split('/')
    .find((part) => /(^|[-.])(utils?|helpers?|common|managers?)([-.]|$)|^(types|index)\.ts$/i.test(part));
  return vague === undefined ? undefined : `${path}: ${vague} names no idea`;
}

/** Biome accepts a file that passes on only types. */
function barrel(node: ts.Node): string | undefined {
  if (!ts.isSourceFile(node) || ENTRY.test(node.fileName) || node.statements.length === 0) return undefined;
  const own = node.statements.filter(
    (part) =>
      !(ts.isImportDeclaration(part) && part.importClause) &&
      !(ts.isExportDeclaration(part) && part.moduleSpecifier),
  );
  return own.length === 0 ? 'only passes on what others export' : undefined;
}

/** `field!: T` silences the compiler about what may be missing. */
function definiteAssignment(node: ts.Node): string | undefined {
  const isDefinite =
    (ts.isPropertyDeclaration(node) || ts.isVariableDeclaration(node)) && node.exclamationToken;
  return isDefinite ? 'asserts with !' : undefined;
}

/** `test.only` hides every other test; `test.skip` hides one. Biome misses `test.serial.only`. */
function loneTest(node: ts.Node): string | undefined {
  if (!ts.isPropertyAccessExpression(node) || !/^(only|skip)$/.test(node.name.text)) return undefined;
  return /^test\b/.test(node.expression.getText()) ? `leaves test.${node.name.text} behind` : undefined;
}

/** fast-check runs a property asynchronously. A test that does not wait for it checks nothing. */
function forgottenProperty(node: ts.Node): string | undefined {
  if (!ts.isCallExpression(node) || !/^fc\s*\.(assert|check|sample)$/.test(node.expression.getText()))
    return undefined;
  const outer = ts.findAncestor(node, (one) => ts.isAwaitExpression(one) || ts.isStatement(one));
  return outer && ts.isAwaitExpression(outer) ? undefined : 'does not await fast-check';
}
