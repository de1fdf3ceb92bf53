import type { Function as FunctionNode, Statement } from 'acorn';
import { simple } from 'acorn-walk';
import { HOOKS } from '../constants.ts';
import type { Wrapper } from './rewrite.ts';
import { quoteCode, type ParsedSource } from './parse.ts';

/** Tells the runtime which loop is running, what is destructured, and when an error leaves an async function or is caught. */
export function insertHooks(source: ParsedSource): Wrapper[] {
  const wrappers: Wrapper[] = [];
  // When QuickJS is interrupted at a jump, its stack trace has the line before the loop.
  const markLoop = ({ body, loc }: { body: Statement } & Statement): void =>
    void wrappers.push([body, `{${HOOKS}.loopLine=${loc?.start.line ?? 0};`, '}']);
  simple(source.program, {
    WhileStatement: markLoop,
    DoWhileStatement: markLoop,
    ForStatement: markLoop,
    Function(node) {
      if (node.async) wrappers.push(trackEscapes(node));
    },
    VariableDeclarator({ id, init }) {
      if (!init || id.type === 'Identifier') return;
      const code = JSON.stringify(quoteCode(source, init));
      wrappers.push([init, `${HOOKS}.destructure(`, `,${code},${id.type === 'ArrayPattern'})`]);
    },
    TryStatement({ handler, finalizer }) {
      if (handler) {
        const call =
          handler.param?.type === 'Identifier' ? `caught(${handler.param.name})` : 'caughtUnknown()';
        wrappers.push([handler.body, `{${HOOKS}.${call};`, '}']);
      }
      // A finally block may await, and the error is not unhandled meanwhile.
      if (finalizer) wrappers.push([finalizer, `{${HOOKS}.caughtUnknown();`, '}']);
    },
  });
  return wrappers;
}

function trackEscapes({ body }: FunctionNode): Wrapper {
  const rethrow = `catch(error){throw ${HOOKS}.escaped(error)}}`;
  return body.type === 'BlockStatement' ? [body, '{try', rethrow] : [body, '{try{return ', `}${rethrow}`];
}
