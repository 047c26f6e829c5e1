import { posix } from 'node:path';
import ts from 'typescript';
import { ARROWS, CORE, FORBIDDEN, PACKAGES, RUNNER_FILES_THAT_IMPORT_STORE } from './folders.ts';
import { offence } from './offence.ts';

/** The rules of `folders.ts` that the imports of one file of `src/` break. */
export function layerOffences(source: ts.SourceFile): readonly string[] {
  const file = posix.relative('src', source.fileName);
  if (ARROWS[topOf(file)] === undefined) return [`${source.fileName}:1 is in no known folder`];
  return importsOf(source).flatMap(({ node, to }) => {
    const what = to.startsWith('.')
      ? relativeFault(file, posix.join(posix.dirname(file), to))
      : packageFault(file, to);
    return what === undefined ? [] : [offence(node, what)];
  });
}

export type Import = { readonly node: ts.Node; readonly to: string; readonly typeOnly: boolean };

/** Static, re-exporting, dynamic and type imports alike. Only `import type` leaves nothing behind at run time. */
export function importsOf(source: ts.SourceFile): readonly Import[] {
  const found: Import[] = [];
  const add = (node: ts.Node, to: ts.Node | undefined, typeOnly: boolean): void => {
    found.push({
      node,
      to: to !== undefined && ts.isStringLiteralLike(to) ? to.text : '(computed)',
      typeOnly,
    });
  };
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node)) add(node, node.moduleSpecifier, isTypeOnly(node.importClause));
    else if (ts.isExportDeclaration(node) && node.moduleSpecifier)
      add(node, node.moduleSpecifier, node.isTypeOnly);
    else if (ts.isImportTypeNode(node)) add(node, literalOf(node.argument), true);
    else if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword)
      add(node, node.arguments[0], false);
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

function isTypeOnly(clause: ts.ImportClause | undefined): boolean {
  return clause?.phaseModifier === ts.SyntaxKind.TypeKeyword;
}

function literalOf(argument: ts.TypeNode): ts.Node {
  return ts.isLiteralTypeNode(argument) ? argument.literal : argument;
}

function relativeFault(file: string, target: string): string | undefined {
  const [home, other] = [topOf(file), topOf(target)];
  if (other === '..') return `leaves src for ${target}`;
  if (other !== home && !ARROWS[home]?.includes(other)) return `${home} may not import ${other}`;
  if (
    home === 'runner' &&
    other === 'store' &&
    !RUNNER_FILES_THAT_IMPORT_STORE.includes(posix.relative(home, file))
  )
    return 'no further file of runner may import store';
  if (isUnder(file, CORE.folder) && other !== 'base' && !isUnder(target, CORE.folder))
    return `the core may not import ${target}`;
  const isForbidden = FORBIDDEN.some(
    ({ from, to }) =>
      from.some((folder) => isUnder(file, folder)) && to.some((folder) => isUnder(target, folder)),
  );
  return isForbidden ? `${posix.dirname(file)} may not import ${posix.dirname(target)}` : undefined;
}

function packageFault(file: string, to: string): string | undefined {
  const isAdmitted = Object.entries(PACKAGES).some(
    ([folder, entries]) => isUnder(file, folder) && entries.some((entry) => admits(entry, to)),
  );
  return isAdmitted ? undefined : `${posix.dirname(file)} may not import ${to}`;
}

export function admits(entry: string, name: string): boolean {
  return /[:/]$/.test(entry) ? name.startsWith(entry) : name === entry || name.startsWith(`${entry}/`);
}

function topOf(path: string): string {
  return path.split('/')[0] ?? '';
}

function isUnder(path: string, folder: string): boolean {
  return path.startsWith(`${folder}/`);
}
