import { parse, type Node, type Program } from 'acorn';
import type { Crash } from '#shared/challenges/sandbox.ts';
import { codePointName, INVISIBLE } from './characters.ts';

const QUOTE_MAX = 60;

export type ParsedSource = { readonly text: string; readonly program: Program };

type ParseError = Error & {
  readonly pos?: number;
  readonly raisedAt?: number;
  readonly loc?: { readonly line: number };
};

/** Parses a program as CommonJS or as an ES module. Its text always ends with a line break. */
export function parseSource(source: string): ParsedSource | Crash {
  const text = `${source.trimEnd()}\n`.replace(/\r\n?/g, '\n').replace(/^#!/, '//');
  // Code in a Markdown fence parses, as a tagged template.
  const [blankLines] = /^\s*(?=```)/.exec(text) ?? [];
  if (blankLines !== undefined)
    return syntaxError('remove the lines with ``` around the code', blankLines.split('\n').length);
  const parsed = parseEither(text);
  // Text pasted from web pages and slides has characters that nobody can see or find.
  return 'reason' in parsed ? parseEither(text.replace(INVISIBLE, '')) : parsed;
}

/** A node's code on one line, for a message. */
export function quoteCode({ text }: ParsedSource, { start, end }: Node): string {
  const code = text.slice(start, end).replace(/\s+/g, ' ');
  return `“${code.length > QUOTE_MAX ? `${code.slice(0, QUOTE_MAX / 2)}…${code.slice(-QUOTE_MAX / 2)}` : code}”`;
}

function parseEither(text: string): ParsedSource | Crash {
  const script = tryParse(text, 'script');
  if ('body' in script) return { text, program: script };
  const module = tryParse(text, 'module');
  if ('body' in module) return { text, program: module };
  // In a script, `await` is an ordinary name, and the error is about the token after it.
  const isModuleClearer = (module.pos ?? 0) > (script.pos ?? 0) || module.message.includes("'await'");
  return describeError(text, isModuleClearer ? module : script);
}

function tryParse(text: string, sourceType: 'script' | 'module'): Program | ParseError {
  try {
    return parse(text, {
      ecmaVersion: 'latest',
      sourceType,
      allowReturnOutsideFunction: sourceType === 'script',
      preserveParens: true,
      locations: true,
    });
  } catch (error) {
    return error as ParseError;
  }
}

function describeError(text: string, { message, pos = 0, raisedAt = pos, loc }: ParseError): Crash {
  const line = loc?.line ?? null;
  if (pos === text.length)
    return syntaxError(
      'the program ends too early; look for a missing closing bracket',
      text.split('\n').length - 1,
    );
  const problem = message.replace(/ \(\d+:\d+\)$/, '').slice(0, 200);
  if (problem === 'Unexpected token')
    return syntaxError(`${problem} “${text.slice(pos, raisedAt).slice(0, QUOTE_MAX)}”`, line);
  if (!problem.startsWith('Unexpected character')) return syntaxError(problem, line);
  if (text[pos - 1] === '#') return syntaxError("Unexpected character '#'; comments start with //", line);
  const advice = /[‘’“”„]/.test(problem) ? '; use straight quotes' : '';
  return syntaxError(`${problem} (${codePointName(text.slice(pos))})${advice}`, line);
}

function syntaxError(problem: string, line: number | null): Crash {
  return { reason: `could not start because of a syntax error: ${problem}`, line };
}
