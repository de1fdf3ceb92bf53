import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { find, type Evidence, type Runs } from '../../shared/teaching/facts.ts';
import { grade } from '../../shared/teaching/grading.ts';
import { Lesson, type LessonFacts } from '../../shared/teaching/lesson.ts';
import { questionOf, rehearsing, scriptsOf } from '../../shared/teaching/scripted-runs.ts';
import { english } from '../../shared/lessons/english/index.ts';
import { LESSONS } from '../../shared/lessons/index.ts';
import type { Script } from '../../shared/simulate/script.ts';
import { createChance } from '../support/runs.ts';

const SEEDS = [1, 2, 3];

function inEnglish(facts: LessonFacts): Lesson {
  return v.parse(Lesson, { ...facts, words: english[facts.id] });
}

function rehearse(script: Script): Evidence {
  const run = rehearsing(script);
  for (;;) {
    const { done, value } = run.next();
    if (done === true) return value;
  }
}

function play(lesson: Lesson, change: (script: Script) => Script = (script) => script): Runs {
  const { main, ...beside } = scriptsOf(lesson);
  if (main === undefined) throw new Error('a lesson without a script');
  const runs = Object.entries(beside).map(([name, script]) => [name, rehearse(script)]);
  return { ...Object.fromEntries(runs), main: rehearse(change(main)) } as Runs;
}

/** People click up to a second earlier or later, in their order and on the same side of every fault. */
function byPeople(script: Script, seed: number): Script {
  const chance = createChance(seed);
  const steps = [...script.steps].sort((a, b) => a.at - b.at);
  let last = 0;
  const moved = steps.map((step, i) => {
    const fault = steps.slice(i).find((later) => !('key' in later))?.at ?? script.until;
    const at =
      'key' in step ? Math.max(last + 1, Math.min(fault - 100, step.at + chance(2000) - 1000)) : step.at;
    last = at;
    return { ...step, at };
  });
  return { ...script, steps: moved };
}

describe.each(LESSONS.map((facts) => [facts.id, inEnglish(facts)] as const))('%s', (_, lesson) => {
  const question = questionOf(lesson);

  test.each(SEEDS)('comes out as it promises, seed %i', (seed) => {
    const runs = play(lesson, (script) => byPeople({ ...script, seed }, seed));
    expect(question.choices.map(({ when }) => when !== undefined && find(when, runs).is === true)).toEqual(
      question.choices.map((_, i) => i === lesson.expected),
    );
    expect(grade(question, runs).right).toBe(lesson.expected);
    if (lesson.also !== undefined) expect(find(lesson.also, runs).is).toBe(true);
  });

  test('grades nobody wrongly where one side does nothing', () => {
    for (const nodes of Object.values(lesson.script.groups ?? {})) {
      const isSilent = (step: Script['steps'][number]) => 'key' in step && nodes.includes(step.node);
      const runs = play(lesson, (script) => ({
        ...script,
        steps: script.steps.filter((step) => !isSilent(step)),
      }));
      expect([null, lesson.expected]).toContain(grade(question, runs).right);
    }
  });
});
