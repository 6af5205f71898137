/** Reads a table of loaders, such as the registry of protocols, from its source. */
import { type ESTree, parseAst } from 'vite';

const isNode = (value: unknown): value is ESTree.Node =>
  typeof value === 'object' && value !== null && 'type' in value;

/** The paths that each entry of the constant `table` imports on demand, itself or through other constants of the file. */
export function importsOfLoaders(source: string, table: string): ReadonlyMap<string, readonly string[]> {
  const constants = new Map<string, ESTree.Node>();
  for (const statement of parseAst(source, { lang: 'tsx' }).body) {
    const declared = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
    if (declared?.type !== 'VariableDeclaration') continue;
    for (const { id, init } of declared.declarations)
      if (id.type === 'Identifier' && init) constants.set(id.name, init);
  }

  function importsIn(node: ESTree.Node, followed: readonly string[]): readonly string[] {
    // Nothing waits for such an import.
    if (node.type === 'UnaryExpression' && node.operator === 'void') return [];
    if (node.type === 'ImportExpression')
      return node.source.type === 'Literal' ? [String(node.source.value)] : [];
    if (node.type === 'Identifier') {
      const value = followed.includes(node.name) ? undefined : constants.get(node.name);
      return value ? importsIn(value, [...followed, node.name]) : [];
    }
    return Object.values(node)
      .flat()
      .filter(isNode)
      .flatMap((child) => importsIn(child, followed));
  }

  const entries = constants.get(table);
  if (entries?.type !== 'ObjectExpression') throw new Error(`There is no table of loaders called ${table}.`);
  const imports = new Map<string, readonly string[]>();
  for (const entry of entries.properties) {
    if (entry.type !== 'Property') continue;
    if (entry.key.type === 'Identifier') imports.set(entry.key.name, importsIn(entry.value, [table]));
    if (entry.key.type === 'Literal') imports.set(String(entry.key.value), importsIn(entry.value, [table]));
  }
  return imports;
}
