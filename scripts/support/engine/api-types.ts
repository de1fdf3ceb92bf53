import path from 'node:path';
import ts from 'typescript';

const root = path.join(import.meta.dirname, '../../..');

/**
 * The types of `shared/engine/api.ts` as one file without imports, so that the API of a released engine stays on record
 * when the current types change.
 */
export function apiTypes(): string {
  const api = path.join(root, 'shared/engine/api.ts');
  const config = ts.readConfigFile(path.join(root, 'tsconfig.json'), (file) => ts.sys.readFile(file));
  const { options } = ts.parseJsonConfigFileContent(config.config, ts.sys, root);
  const program = ts.createProgram([api], options);
  const source = program.getSourceFile(api);
  const engine = source?.statements.find(
    (statement) => isNamed(statement) && statement.name.text === 'Engine',
  );
  if (engine === undefined) throw new Error(`${api}: has no Engine`);
  return new Writer(program.getTypeChecker()).write(engine as Named);
}

type Named = ts.InterfaceDeclaration | ts.TypeAliasDeclaration;

function isNamed(node: ts.Node): node is Named {
  return ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node);
}

/** Writes a type and all that it names. */
class Writer {
  readonly #checker: ts.TypeChecker;
  readonly #printer = ts.createPrinter({ removeComments: true });
  readonly #written = new Map<string, { readonly from: Named; readonly text: string }>();

  constructor(checker: ts.TypeChecker) {
    this.#checker = checker;
  }

  write(first: Named): string {
    this.#add(first);
    const texts = [...this.#written.values()].map(({ text }) => text);
    return `// The API of a released engine, written by \`npm run release\`.\n${texts.join('\n')}\n`;
  }

  #add(declaration: Named): void {
    const name = declaration.name.text;
    const known = this.#written.get(name);
    if (known?.from === declaration) return;
    if (known !== undefined)
      throw new Error(`two types in the engine interface are called ${name}: rename one`);
    const isComputed = ts.isTypeAliasDeclaration(declaration) && asksValues(declaration.type);
    this.#written.set(name, { from: declaration, text: '' });
    const text = isComputed
      ? `export type ${name} = ${this.#spelled(this.#checker.getTypeAtLocation(declaration.name))};`
      : this.#printer.printNode(ts.EmitHint.Unspecified, declaration, declaration.getSourceFile());
    this.#written.set(name, { from: declaration, text: text.startsWith('export') ? text : `export ${text}` });
    if (!isComputed) this.#follow(declaration);
  }

  /** Adds the types that a declaration names. */
  #follow(node: ts.Node): void {
    if (ts.isTypeReferenceNode(node) || ts.isExpressionWithTypeArguments(node)) {
      const name = ts.isTypeReferenceNode(node) ? node.typeName : node.expression;
      let symbol = this.#checker.getSymbolAtLocation(name);
      if (symbol && symbol.flags & ts.SymbolFlags.Alias) symbol = this.#checker.getAliasedSymbol(symbol);
      const declared = symbol?.declarations?.find(isNamed);
      if (declared?.getSourceFile().fileName.startsWith(`${root}/shared/`)) this.#add(declared);
    }
    ts.forEachChild(node, (child) => this.#follow(child));
  }

  /** Plain data that a schema describes, written out. */
  #spelled(type: ts.Type): string {
    if (type.isUnion()) return type.types.map((one) => this.#spelled(one)).join(' | ');
    if (type.isIntersection()) return type.types.map((one) => this.#spelled(one)).join(' & ');
    const checker = this.#checker;
    if (checker.isTupleType(type) || checker.isArrayType(type)) {
      const items = checker.getTypeArguments(type as ts.TypeReference).map((item) => this.#spelled(item));
      return checker.isTupleType(type) ? `[${items.join(', ')}]` : `(${items.join('')})[]`;
    }
    if (!(type.flags & ts.TypeFlags.Object)) return checker.typeToString(type);
    const members = checker.getPropertiesOfType(type).map((member) => {
      const isOptional = (member.flags & ts.SymbolFlags.Optional) !== 0;
      return `${JSON.stringify(member.name)}${isOptional ? '?' : ''}: ${this.#spelled(checker.getTypeOfSymbol(member))}`;
    });
    const index = checker.getIndexInfosOfType(type).map(({ keyType, type: value }) => {
      return `[name: ${checker.typeToString(keyType)}]: ${this.#spelled(value)}`;
    });
    return `{ ${[...index, ...members].join('; ')} }`;
  }
}

/** Whether a type is worked out from a value, such as a schema: the value is not there when the type is read again. */
function asksValues(node: ts.Node): boolean {
  return (
    ts.isTypeQueryNode(node) || ts.forEachChild(node, (child) => asksValues(child) || undefined) === true
  );
}
