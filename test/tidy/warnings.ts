/** Finds the places in the source that make a warning, a note or a caveat of `run`, `sweep`, `explore`, `grade` or `check`. */

import ts from 'typescript';

/** `race` lists what it has not tried, and stories and pages only retell. */
const SCOPE =
  /^src\/(?:sim\/(?!workloads)|scenario|systems|course\/solution|check|runner\/(?!explain|shrink|report\/(?:pages|html|experiment|caveats))|tester\/(?!init|race|api|web|cli\/(?:init|flow|race|replay|explain|play|maelstrom|commands)|grade\/report\/terminal|services\/(?:explain|reruns|report\/(?:describe|services-page)|native\/inspect))|store\/classic|cli\/(?:run\/|open-run|sweep|explore|check|parse-set))/;
const KIND = /'(?:warned|warning|excused|guessed)'/;
const ADDING_CALL = /(?:^|\.)(?:warn|(?:remarks|warnings|notes)\.(?:push|add))$/;
const LIST_NAME = /^(?:remarks|warnings|notes|formatFactWarnings|recommend\w+)$/;
/** Such an expression only passes on what another place has made. */
const PASSED_ON =
  /^(?:\.\.\.)?(?:[\w.#]*(?:[rR]emarks|[nN]otes|warnings)(?:\.filter.*)?|note|(?:remarks\.push|warnings\.add)\([a-z.]+\))$/;

export function listWarningSites(source: ts.SourceFile): readonly string[] {
  const sites: ts.Node[] = [];
  const visit = (node: ts.Node): void => {
    if (
      ts.isPropertyAssignment(node) &&
      node.name.getText() === 'kind' &&
      KIND.test(node.initializer.getText())
    )
      sites.push(node.parent);
    else if (ts.isCallExpression(node) && ADDING_CALL.test(node.expression.getText())) sites.push(node);
    else if (ts.isArrayLiteralExpression(node) && isListOfNotes(node)) sites.push(...node.elements);
    ts.forEachChild(node, visit);
  };
  if (SCOPE.test(source.fileName)) visit(source);
  return sites.map((site) => site.getText().replaceAll(/\s+/g, ' ')).filter((text) => !PASSED_ON.test(text));
}

function isListOfNotes({ parent }: ts.ArrayLiteralExpression): boolean {
  const owner = ts.findAncestor(
    parent,
    (node) =>
      ts.isArrayLiteralExpression(node) ||
      ts.isArrowFunction(node) ||
      ts.isPropertyAssignment(node) ||
      ts.isVariableDeclaration(node) ||
      ts.isFunctionDeclaration(node),
  );
  return LIST_NAME.test(ts.getNameOfDeclaration(owner as ts.Declaration)?.getText() ?? '');
}
