import { SOURCE_LENGTH_MAX } from '#shared/challenges/rules.ts';
import type { Crash } from '#shared/challenges/sandbox.ts';
import { HOOKS } from '../constants.ts';
import { deferRequires, findUnknownImport } from './imports.ts';
import { insertProbes } from './insert-probes.ts';
import { insertHooks } from './insert-hooks.ts';
import { parseSource, type ParsedSource } from './parse.ts';
import { rewrite, type Rewritten, type Wrapper } from './rewrite.ts';

/** Code for QuickJS, with the line numbers of the source. */
export type PreparedSource = ParsedSource &
  Rewritten & { readonly type: 'global' | 'module'; readonly hasProbes: boolean };

/** Parses and instruments a program, or says why it cannot start. */
export function prepareSource(source: string): PreparedSource | Crash {
  if (source.length > SOURCE_LENGTH_MAX) {
    return {
      reason: `could not start: the program is longer than ${SOURCE_LENGTH_MAX} characters`,
      line: null,
    };
  }
  const parsed = parseSource(source);
  return 'reason' in parsed ? parsed : (findUnknownImport(parsed.program) ?? generate(parsed, false));
}

/** The same program with the probes that look for slips. */
export function withProbes(source: ParsedSource): PreparedSource {
  return generate(source, true);
}

function generate(source: ParsedSource, hasProbes: boolean): PreparedSource {
  const { text, program } = source;
  const isModule = program.sourceType === 'module';
  const whole = { start: 0, end: text.length };
  const wrappers: Wrapper[] = [
    // As in Node.js, a script's declarations are local, so they can have the names of globals.
    isModule
      ? [whole, `${HOOKS}.initImportMeta(import.meta);`, '']
      : [whole, '(function () {', '}).call(exports);'],
    ...insertHooks(source),
    ...deferRequires(program),
    ...(hasProbes ? insertProbes(source) : []),
  ];
  return { text, program, hasProbes, type: isModule ? 'module' : 'global', ...rewrite(text, wrappers) };
}
