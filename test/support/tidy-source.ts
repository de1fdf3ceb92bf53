import ts from 'typescript';

export type Project = readonly ProjectFile[];
/** `path` is relative to the repository's root, with forward slashes. */
export type ProjectFile = { readonly path: string; readonly text: string };

/** A broken rule, at its place. */
export type Fault = {
  readonly path: string;
  readonly line: number;
  readonly rule: string;
  readonly message: string;
};

export function describeFault(fault: Fault): string {
  return `${fault.path}:${fault.line} [${fault.rule}] ${fault.message}`;
}

/** Whether the path is in one of the folders. A folder ends with a slash; without one it is a prefix of names. */
export function isIn(path: string, folders: readonly string[]): boolean {
  return folders.some((folder) => path.startsWith(folder));
}

const parsed = new WeakMap<ProjectFile, ts.SourceFile>();

/** The syntax tree: words in comments and strings can then not be mistaken for code. */
export function parse(file: ProjectFile): ts.SourceFile {
  const known = parsed.get(file);
  if (known) return known;
  const kind = /\.m?js$/.test(file.path) ? ts.ScriptKind.JS : ts.ScriptKind.TS;
  const options = {
    languageVersion: ts.ScriptTarget.ES2023,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
  };
  const tree = ts.createSourceFile(file.path, codeOf(file), options, true, kind);
  parsed.set(file, tree);
  return tree;
}

export function isCode(file: ProjectFile): boolean {
  return /\.(ts|mjs|js|svelte)$/.test(file.path);
}

/** The program text; of a component its scripts, with everything else blanked so that lines keep their numbers. */
function codeOf(file: ProjectFile): string {
  if (!file.path.endsWith('.svelte')) return file.text;
  const attribute = /\s+[^\s=>]+(?:=(?:"[^"]*"|'[^']*'|\{[^}]*\}|[^\s>]+))?/.source;
  const script = new RegExp(`(<script(?:${attribute})*\\s*>)([\\s\\S]*?)</script>`, 'g');
  let code = '';
  let end = 0;
  for (const match of file.text.matchAll(script)) {
    const start = match.index + (match[1] ?? '').length;
    const body = match[2] ?? '';
    code += blank(file.text.slice(end, start)) + body;
    end = start + body.length;
  }
  return code + blank(file.text.slice(end));
}

function blank(text: string): string {
  return text.replace(/[^\n]/g, ' ');
}

const flattened = new WeakMap<ProjectFile, ts.Node[]>();

/** Visits every node below the tree. Many rules do, so the tree is traversed only once. */
export function walk(file: ProjectFile, visit: (node: ts.Node) => void): void {
  let nodes = flattened.get(file);
  if (nodes === undefined) {
    nodes = [];
    const { forEachChild } = ts;
    const go = (node: ts.Node): void => {
      nodes.push(node);
      forEachChild(node, go);
    };
    forEachChild(parse(file), go);
    flattened.set(file, nodes);
  }
  for (const node of nodes) visit(node);
}

export function lineOf(node: ts.Node): number {
  return node.getSourceFile().getLineAndCharacterOfPosition(node.getStart()).line + 1;
}

export type Comment = { readonly line: number; readonly text: string };

/** The comments of a file, of a component's markup and of a style sheet too. */
export function commentsOf(file: ProjectFile): Comment[] {
  const pattern = file.path.endsWith('.svelte')
    ? /<!--[\s\S]*?-->|\/\*[\s\S]*?\*\/|\/\/.*/g
    : /\/\*[\s\S]*?\*\/|\/\/.*/g;
  const text = isCode(file) ? withoutLiterals(file) : file.text;
  return [...text.matchAll(pattern)].map((match) => ({
    line: text.slice(0, match.index).split('\n').length,
    text: match[0],
  }));
}

const LITERALS = new Set([
  ts.SyntaxKind.StringLiteral,
  ts.SyntaxKind.NoSubstitutionTemplateLiteral,
  ts.SyntaxKind.RegularExpressionLiteral,
  ts.SyntaxKind.TemplateHead,
  ts.SyntaxKind.TemplateMiddle,
  ts.SyntaxKind.TemplateTail,
]);

function withoutLiterals(file: ProjectFile): string {
  let text = '';
  let end = 0;
  walk(file, (node) => {
    if (!LITERALS.has(node.kind)) return;
    const start = node.getStart();
    text += file.text.slice(end, start) + blank(file.text.slice(start, node.end));
    end = node.end;
  });
  return text + file.text.slice(end);
}

/** One thing a file takes from elsewhere. */
export type Import = {
  /** As written: a package, `node:fs`, or a path beginning with a dot or `#`, perhaps with a `?query`. */
  readonly from: string;
  /** The path from the root that the import means; undefined for packages. */
  readonly target: string | undefined;
  readonly line: number;
  /** Named in `new URL`, which takes only relative paths. */
  readonly isUrl?: boolean;
};

const SPECIFIER_LENGTH_MAX = 300;

const imported = new WeakMap<ProjectFile, readonly Import[]>();

export function importsOf(file: ProjectFile): readonly Import[] {
  if (!imported.has(file)) imported.set(file, findImports(file));
  return imported.get(file);
}

function findImports(file: ProjectFile): Import[] {
  if (file.path.endsWith('.css')) return styleImports(file);
  if (!isCode(file)) return [];
  const found: Import[] = [];
  walk(upToLastImport(file), (node) => {
    const specifier = specifierOf(node);
    if (specifier === undefined) return;
    const from = specifier.text;
    found.push({
      from,
      target: resolve(file.path, from.replace(/\?.*$/, '')),
      line: lineOf(node),
      isUrl: isModuleUrl(node),
    });
  });
  return found;
}

/** Parsing is slow, and in most files nothing that could be an import follows the first lines. */
function upToLastImport(file: ProjectFile): ProjectFile {
  if (file.path.endsWith('.svelte')) file = { path: `${file.path}.ts`, text: codeOf(file) };
  const last = [...file.text.matchAll(/\bimport\b|\bfrom\s*['"]/g)].at(-1);
  return {
    path: file.path,
    text: last === undefined ? '' : file.text.slice(0, last.index + SPECIFIER_LENGTH_MAX),
  };
}

function specifierOf(node: ts.Node): ts.StringLiteralLike | undefined {
  let candidate: ts.Node | undefined;
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) candidate = node.moduleSpecifier;
  else if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument))
    candidate = node.argument.literal;
  else if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
    candidate = node.arguments[0];
  } else if (isModuleUrl(node)) candidate = node.arguments?.[0];
  return candidate && ts.isStringLiteralLike(candidate) ? candidate : undefined;
}

/** `new URL('./worker.ts', import.meta.url)`: how a worker is named. */
function isModuleUrl(node: ts.Node): node is ts.NewExpression {
  return (
    ts.isNewExpression(node) &&
    node.expression.getText() === 'URL' &&
    node.arguments?.[1]?.getText() === 'import.meta.url' &&
    /\.(ts|svelte)['"]$/.test(node.arguments[0]?.getText() ?? '')
  );
}

function styleImports(file: ProjectFile): Import[] {
  const text = file.text.replace(/\/\*[\s\S]*?\*\//g, blank);
  return [...text.matchAll(/@import\s+(?:url\()?['"]([^'"]+)['"]/g)].map((match) => ({
    from: match[1] ?? '',
    target: resolve(file.path, match[1] ?? ''),
    line: text.slice(0, match.index).split('\n').length,
  }));
}

function resolve(path: string, from: string): string | undefined {
  if (/^#\w+\//.test(from)) return from.slice(1);
  if (!from.startsWith('.')) return undefined;
  const parts = path.split('/').slice(0, -1);
  for (const step of from.split('/')) {
    if (step === '..') parts.pop();
    else if (step !== '.') parts.push(step);
  }
  return parts.join('/');
}
