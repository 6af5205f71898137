/** Deletes or weakens each guard and effect of a reference solution in turn. */
import ts from 'typescript';

export interface Mutant {
  /** `onPrepare: a < b → a <= b`. The same change has the same name in every stage. */
  readonly name: string;
  readonly source: string;
  /** It changes a loop, which may then never end. */
  readonly mayLoop: boolean;
}

const NEIGHBORS: Readonly<Record<string, readonly string[]>> = {
  '<': ['<='],
  '<=': ['<'],
  '>': ['>='],
  '>=': ['>'],
  '===': ['<=', '>='],
  '!==': ['<', '>'],
};

const hasOrder = (node: ts.Node): boolean =>
  !ts.isStringLiteral(node) && !['null', 'from'].includes(node.getText());

function weakerOperations({ left, operatorToken, right }: ts.BinaryExpression): readonly string[] {
  const [a, operator, b] = [left.getText(), operatorToken.getText(), right.getText()];
  if (operator === '&&' || operator === '||') return [a, b];
  if (operator === '+' || operator === '-') return ts.isNumericLiteral(left) ? [b] : [a];
  return hasOrder(right) ? (NEIGHBORS[operator] ?? []).map((other) => `${a} ${other} ${b}`) : [];
}

function weakerCalls({ expression, arguments: list }: ts.CallExpression): readonly string[] {
  const [callee, texts] = [expression.getText(), list.map((one) => one.getText())];
  if (callee === 'Math.max' || callee === 'Math.min') return texts;
  return callee === 'node.persist'
    ? texts.map((_, i) => `${callee}(${texts.toSpliced(i, 1).join(', ')})`)
    : [];
}

/** What may stand in the place of a piece of code. An empty text deletes it. */
function replacementsOf(node: ts.Node): readonly string[] {
  const { parent } = node;
  const constants = ts.isIfStatement(parent) && parent.expression === node ? ['true', 'false'] : [];
  if (ts.isExpressionStatement(node)) return [''];
  if (
    ts.isReturnStatement(node) &&
    node.expression &&
    ts.isIfStatement(ts.isBlock(parent) ? parent.parent : parent)
  )
    return ['return;', `${node.expression.getText()};`];
  if (ts.isObjectLiteralElementLike(node) && node.name?.getText() !== 'type') return [''];
  if (ts.isBinaryExpression(node)) return [...constants, ...weakerOperations(node)];
  if (ts.isCallExpression(node)) return [...constants, ...weakerCalls(node)];
  return constants;
}

const oneLine = (text: string): string => text.replace(/\s+/g, ' ');

export function mutantsOf(source: string): readonly Mutant[] {
  const file = ts.createSourceFile('reference.js', source, ts.ScriptTarget.Latest, true);
  const mutants: Mutant[] = [];
  const counts = new Map<string, number>();
  function visit(node: ts.Node, place: string, isInLoop: boolean): void {
    const mayLoop = isInLoop || ts.isWhileStatement(node) || ts.isForStatement(node);
    for (const text of replacementsOf(node)) {
      const change = `${place}: ${oneLine(node.getText())} → ${oneLine(text) || 'nothing'}`;
      const count = (counts.get(change) ?? 0) + 1;
      counts.set(change, count);
      const code = text || (ts.isStatement(node) ? ';' : '...{}');
      mutants.push({
        name: count > 1 ? `${change} (${count})` : change,
        source: `${source.slice(0, node.getStart())}${ts.isExpression(node) && text ? `(${code})` : code}${source.slice(node.end)}`,
        mayLoop,
      });
    }
    node.forEachChild((child) => visit(child, place, mayLoop));
  }
  for (const { name, body } of file.statements.filter(ts.isFunctionDeclaration))
    if (name!.text !== 'initialState') visit(body!, name!.text, false);
  return mutants;
}
