import type { AnyNode, BinaryExpression, CallExpression, MemberExpression } from 'acorn';
import { ancestor } from 'acorn-walk';
import { HOOKS } from '../constants.ts';
import { quoteCode, type ParsedSource } from './parse.ts';
import type { Wrapper } from './rewrite.ts';

/** Passes an expression through a function of `guest/probes.js`. */
type Probe = readonly [name: string, node: AnyNode, ...args: (string | number | boolean)[]];

const ENUMERATING_FUNCTIONS = ['keys', 'values', 'entries', 'assign', 'hasOwn'];
const COPYING_METHODS = ['concat', 'union', 'filter', 'slice', 'toSorted'];

/** Wraps the expressions in which slips are common. The program computes the same values as before. */
export function insertProbes(source: ParsedSource): Wrapper[] {
  const probes: Probe[] = [];
  const statements: Wrapper[] = [];
  const probeCondition = ({ test }: { test: AnyNode }): void => {
    if (test.type === 'AssignmentExpression') probes.push(['assigned', test]);
    const value = test.type === 'UnaryExpression' ? test.argument : test;
    if (value.type === 'CallExpression' && methodOf(value) !== 'get') probes.push(['awaitable', value]);
  };
  ancestor(source.program, {
    MemberExpression: (node, _, path) => probes.push(...memberProbes(source, node, path)),
    BinaryExpression: (node, _, path) => probes.push(...operandProbes(node, path)),
    CallExpression: (node, _, path) => probes.push(...callProbes(node, path)),
    AssignmentExpression(node) {
      if (node.operator !== '=') probes.push(['computed', node]);
    },
    UpdateExpression: (node, _, path) => probes.push(...arithmeticProbes(node, path)),
    ExpressionStatement({ expression, end }, _, path) {
      // A wrapped `i++` would run on into a next line that starts with a bracket.
      if (end === expression.end) statements.push([expression, '', ';']);
      if (path.at(-2)?.type === 'LabeledStatement') probes.push(['labelled', expression]);
      else if (isReference(expression)) probes.push(['uncalled', expression]);
      else if (expression.type === 'BinaryExpression' && expression.operator.startsWith('=='))
        probes.push(['unusedComparison', expression]);
    },
    IfStatement: probeCondition,
    ConditionalExpression: probeCondition,
    AwaitExpression: ({ argument }) => probes.push(['awaited', argument, methodOf(argument) === 'forEach']),
    ObjectExpression({ properties }) {
      for (const each of properties)
        if (each.type === 'SpreadElement') probes.push(['enumerated', each.argument]);
    },
    VariableDeclarator({ id, init }) {
      if (init && id.type !== 'Identifier') probes.push(['awaitable', init]);
    },
    ForInStatement({ left, right, body }) {
      const name = source.text.slice(left.start, left.end).split(' ').at(-1) ?? '';
      probes.push(['forIn', right, source.text.slice(body.start, body.end).includes(`[${name}]`)]);
    },
    NewExpression({ callee, arguments: [executor] }) {
      if (isNamed(callee, 'Promise') && executor) probes.push(['executor', executor]);
    },
    TryStatement({ block, handler }) {
      if (handler) statements.push([block, '{try', `catch(error){throw ${HOOKS}.probes.caught(error)}}`]);
    },
  });
  const calls = probes
    .filter(([, node]) => canWrap(node))
    .map(([name, node, ...args]): Wrapper => [
      node,
      ` ${HOOKS}.probes.${name}((`,
      `),${JSON.stringify([quoteCode(source, node), ...args]).slice(1, -1)})`,
    ]);
  return [...statements, ...calls];
}

function memberProbes(source: ParsedSource, node: MemberExpression, path: readonly AnyNode[]): Probe[] {
  const { object, property, computed } = node;
  // A call inside `new a.B()` would take the `new`.
  if (path.some((outer) => outer.type === 'NewExpression' && outer.callee.start === node.start)) return [];
  const parent = path.at(-2);
  const isAssigned =
    parent?.type === 'ArrayPattern' ||
    (parent?.type === 'AssignmentExpression' && parent.operator === '=' && parent.left === node);
  if (computed)
    return [
      ['indexed', object, node.end],
      ['index', property, node.end, quoteCode(source, object), isAssigned],
    ];
  return property.type === 'Identifier' && !isAssigned ? [['member', object, property.name]] : [];
}

function operandProbes(node: BinaryExpression, path: readonly AnyNode[]): Probe[] {
  const { operator, left, right } = node;
  if (/^[-+*/%]$/.test(operator)) return arithmeticProbes(node, path);
  if (operator === 'in' && left.type !== 'PrivateIdentifier') return [['searched', right]];
  if (/^[!=]=/.test(operator)) return [['equated', left]];
  if (!/^[<>]=?$/.test(operator)) return [];
  // `!(a >= b)` is a deliberate way to treat a missing value as smaller.
  const isNegated = path.some((outer) => outer.type === 'UnaryExpression' && outer.operator === '!');
  return [left, right].map((operand) => ['ordered', operand, isNegated]);
}

/** `count + 1 || 1` expects NaN. */
function arithmeticProbes(node: AnyNode, path: readonly AnyNode[]): Probe[] {
  return path.some((outer) => outer.type === 'LogicalExpression' && outer.operator === '||')
    ? []
    : [['computed', node]];
}

function callProbes(node: CallExpression, path: readonly AnyNode[]): Probe[] {
  const { callee, arguments: args } = node;
  const method = methodOf(node);
  if (
    callee.type === 'MemberExpression' &&
    isNamed(callee.object, 'Object') &&
    ENUMERATING_FUNCTIONS.includes(method)
  ) {
    return args.map((arg) => ['enumerated', arg]);
  }
  if (callee.type === 'MemberExpression' && isNamed(callee.object, 'Math'))
    return arithmeticProbes(node, path);
  const [callback] = args;
  const isTimer = isNamed(callee, 'setInterval') || isNamed(callee, 'setTimeout');
  if (isTimer && callback?.type === 'ArrowFunctionExpression' && isReference(callback.body))
    return [['uncalled', callback.body]];
  if (COPYING_METHODS.includes(method) && path.at(-2)?.type === 'ExpressionStatement')
    return [['discarded', node]];
  if (method === 'sort' && args.length === 0) return [['sorted', node]];
  if (method === 'add' && (args.length > 1 || args[0]?.type === 'SpreadElement'))
    return [['addedMany', node]];
  return [];
}

function canWrap(node: AnyNode): boolean {
  return node.type !== 'Super' && node.type !== 'SpreadElement' && !isInOptionalChain(node);
}

/** Wrapping `a?.b` in `a?.b.c` would end the short circuit. */
function isInOptionalChain(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || isInOptionalChain(node.object);
  return node.type === 'CallExpression' && (node.optional || isInOptionalChain(node.callee));
}

/** The name of the method that a node calls; empty for anything else. */
function methodOf(node: AnyNode): string {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return '';
  const { property } = node.callee;
  return property.type === 'Identifier' ? property.name : '';
}

function isReference({ type }: AnyNode): boolean {
  return type === 'Identifier' || type === 'MemberExpression';
}

function isNamed(node: AnyNode, name: string): boolean {
  return node.type === 'Identifier' && node.name === name;
}
