import type { ImportDeclaration, Program } from 'acorn';
import type { Crash } from '#shared/challenges/sandbox.ts';
import { HOOKS, ONE_FILE } from '../constants.ts';
import type { Wrapper } from './rewrite.ts';

/** The modules that Node.js loads without the `node:` prefix, whether or not the sandbox has them. */
const NODE_MODULES =
  `assert async_hooks buffer child_process cluster console constants crypto dgram diagnostics_channel
  dns domain events fs http http2 https inspector module net os path perf_hooks process punycode querystring readline
  repl stream string_decoder sys timers tls trace_events tty url util v8 vm wasi worker_threads zlib`.split(
    /\s+/,
  );

/** The first import of a package or another file. QuickJS would report it without a line. */
export function findUnknownImport(program: Program): Crash | null {
  const unknown = importsOf(program).find(({ source }) => !isNodeModule(String(source.value)));
  if (unknown === undefined) return null;
  const name = String(unknown.source.value).slice(0, 100);
  return { reason: `cannot load ${name}: ${ONE_FILE}`, line: unknown.loc?.start.line ?? null };
}

/** Makes a top-level `const … = require(…)` of a missing Node.js module fail on first use, as an import does. */
export function deferRequires({ body }: Program): Wrapper[] {
  return body
    .flatMap((statement) => (statement.type === 'VariableDeclaration' ? statement.declarations : []))
    .flatMap(({ init }): Wrapper[] => {
      const call = init?.type === 'MemberExpression' ? init.object : init;
      if (call?.type !== 'CallExpression') return [];
      const {
        callee,
        arguments: [name],
      } = call;
      const isRequire = callee.type === 'Identifier' && callee.name === 'require';
      return isRequire && name?.type === 'Literal' && isNodeModule(String(name.value))
        ? [[callee, `${HOOKS}.`, '']]
        : [];
    });
}

/** An ES module with the exports of a built-in module, and with whatever else the program imports from it. */
export function moduleSource(
  name: string,
  exportNames: ReadonlyMap<string, readonly string[]>,
  program: Program,
): string | { error: Error } {
  const available = exportNames.get(name.replace(/^node:/, ''));
  const imports = importsOf(program).filter(({ source }) => source.value === name);
  if (available === undefined && imports.length === 0)
    return { error: new Error(`cannot load ${name}: ${ONE_FILE}`) };
  const imported = imports
    .flatMap(({ specifiers }) => specifiers)
    .flatMap((each) =>
      each.type === 'ImportSpecifier' && each.imported.type === 'Identifier' ? each.imported.name : [],
    );
  const id = JSON.stringify(name);
  const members = [...new Set([...(available ?? []), ...imported])]
    .filter((member) => member !== 'default')
    .map(
      (member) =>
        `const _${member} = ${HOOKS}.importMember(${id}, '${member}'); export { _${member} as ${member} };`,
    );
  return `export default ${HOOKS}.require(${id});${members.join('')}`;
}

function importsOf({ body }: Program): ImportDeclaration[] {
  return body.filter((statement) => statement.type === 'ImportDeclaration');
}

function isNodeModule(name: string): boolean {
  return name.startsWith('node:') || NODE_MODULES.includes(name.split('/')[0] ?? '');
}
