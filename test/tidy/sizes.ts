/** Finds code that is large enough to deserve a second look. It fails no test: `report-sizes.ts` lists it. */
import ts from 'typescript';
import type { Rule } from './offence.ts';
import { ENTRY, hasModifier } from './shape.ts';

const MAX_FILE_LINES = 400;

const MAX_FUNCTION_LINES = 70;

const MAX_EXPORTS = 8;

export const SIZE_RULES: readonly Rule[] = [longFile, longFunction, manyExports];

function longFile(node: ts.Node): string | undefined {
  if (!ts.isSourceFile(node)) return undefined;
  const lines = node.text.replace(/\n$/, '').split('\n').length;
  return lines > MAX_FILE_LINES ? `is ${lines} lines long, over ${MAX_FILE_LINES}` : undefined;
}

function longFunction(node: ts.Node): string | undefined {
  if (!ts.isFunctionLike(node)) return undefined;
  const source = node.getSourceFile();
  const lineAt = (position: number): number => source.getLineAndCharacterOfPosition(position).line;
  const lines = lineAt(node.end) - lineAt(node.getStart(source)) + 1;
  return lines > MAX_FUNCTION_LINES
    ? `is a function of ${lines} lines, over ${MAX_FUNCTION_LINES}`
    : undefined;
}

function manyExports(node: ts.Node): string | undefined {
  if (!ts.isSourceFile(node) || ENTRY.test(node.fileName)) return undefined;
  const names = node.statements.reduce((sum, statement) => sum + exportsOf(statement), 0);
  return names > MAX_EXPORTS ? `exports ${names} names, over ${MAX_EXPORTS}` : undefined;
}

function exportsOf(statement: ts.Statement): number {
  if (ts.isExportDeclaration(statement)) {
    return statement.exportClause && ts.isNamedExports(statement.exportClause)
      ? statement.exportClause.elements.length
      : 1;
  }
  if (!hasModifier(statement, ts.SyntaxKind.ExportKeyword)) return 0;
  return ts.isVariableStatement(statement) ? statement.declarationList.declarations.length : 1;
}
