import * as v from 'valibot';
import { keysOf, lookUp } from '../base/table.ts';
import { isAdministration } from '../sim/operation.ts';
import { compileScript } from '../simulate/compile.ts';
import { Script } from '../simulate/script.ts';
import type { Fact } from './fact.ts';
import type { Evidence } from './facts.ts';
import { evidenceOf, faultsAfter } from './grading.ts';
import type { Lesson, LessonFacts } from './lesson.ts';
import { observing } from '../analysis/observation.ts';
import type { Question } from './question.ts';

/** The scripts of a lesson: what the class lives through, and what is played beside it. Throws ScriptError. */
export function scriptsOf({
  script,
  runs = {},
}: Pick<LessonFacts, 'script' | 'runs'>): Record<string, Script> {
  const scripts: Record<string, Script> = { main: v.parse(Script, script) };
  for (const name of keysOf(runs)) scripts[name] = v.parse(Script, { ...script, ...runs[name] });
  return scripts;
}

/**
 * Everything that somebody asks in a script: without it the run does not say who was right. Null where bots ask it all.
 * Throws ScriptError.
 */
export function needsOf(script: Script): Fact | null {
  const { header, entries, places } = compileScript(script);
  const { from, until } = faultsAfter(entries, 0);
  const asked = entries.flatMap(({ at, command }, i): Fact[] => {
    if (command.kind !== 'operate' || places[i] === 'load') return [];
    if (isAdministration(command.operation.kind)) return [];
    const { node, operation } = command;
    const { kind, key, value } = operation;
    const phase = at >= until ? 'after' : at >= from ? 'during' : 'before';
    const group = keysOf(header.groups).find((name) => lookUp(header.groups, name)?.includes(node) === true);
    return [{ ops: { at: group ?? node, phase, kind, key, ...(value === undefined ? {} : { value }) } }];
  });
  const distinct = new Map(asked.map((fact) => [JSON.stringify(fact), fact]));
  return distinct.size === 0 ? null : { all: [...distinct.values()] };
}

/** The question of a lesson, as a class is asked it. Throws ScriptError. */
export function questionOf({ id, choices, number, goal, script, expected, words }: Lesson): Question {
  const { question: text, choices: texts, unit, explains } = words;
  // Whoever is to make something happen need not do it as the script does.
  const needs = goal === undefined ? needsOf(script) : null;
  return {
    text,
    ...(choices === undefined ? {} : { choices: texts.map((one, i) => ({ text: one, when: choices[i] })) }),
    ...(number === undefined ? {} : { number: { ...number, ...(unit === undefined ? {} : { unit }) } }),
    ...(goal === undefined ? {} : { goal }),
    ...(needs === null ? {} : { needs }),
    ...(expected === undefined ? {} : { expected }),
    explains,
    lesson: id,
  };
}

/** Plays a script with bots bit by bit, and gives what facts can be found in. Throws ScriptError. */
export function* rehearsing(script: Script): Generator<unknown, Evidence> {
  const { header, entries } = compileScript(script);
  const { fold, observation } = yield* observing({ header, entries }, script.until);
  return evidenceOf(fold, faultsAfter(entries, 0), observation.stretches);
}
