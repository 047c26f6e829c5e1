import ts from 'typescript';

export interface Mutant {
  /** The function and the change. It has no line number, so that it outlasts edits elsewhere. */
  readonly name: string;
  readonly source: string;
}

const SWAPS: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
};

/** Negates each condition, changes each comparison, and deletes each call, assignment and guard. */
export function listMutants(source: string): readonly Mutant[] {
  const mutants: Mutant[] = [];
  const visit = (node: ts.Node, place: string): void => {
    const add = (change: string, replacement: string): void => {
      mutants.push({
        name: `${place}: ${change} ${node.getText().replace(/\s+/g, ' ')}`,
        source: source.slice(0, node.getStart()) + replacement + source.slice(node.end),
      });
    };
    if (isCondition(node)) add('negate', `!(${node.getText()})`);
    if (ts.isBinaryExpression(node)) {
      const swap = SWAPS[node.operatorToken.getText()];
      const repeatsNegation = swap?.endsWith('==') && isCondition(node);
      if (swap && !repeatsNegation)
        add(`use ${swap} in`, `${node.left.getText()} ${swap} ${node.right.getText()}`);
    }
    const isGuard =
      ts.isIfStatement(node) && !node.elseStatement && !ts.isExpressionStatement(node.thenStatement);
    if (ts.isExpressionStatement(node) || isGuard) add('delete', ';');
    const name = ts.isClassDeclaration(node) || ts.isFunctionLike(node) ? node.name?.getText() : undefined;
    ts.forEachChild(node, (child) => visit(child, [place, name].filter(Boolean).join('.')));
  };
  ts.forEachChild(ts.createSourceFile('node.ts', source, ts.ScriptTarget.Latest, true), (node) =>
    visit(node, ''),
  );
  return mutants;
}

function isCondition(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isConditionalExpression(parent)) return parent.condition === node;
  return (ts.isIfStatement(parent) || ts.isWhileStatement(parent)) && parent.expression === node;
}
