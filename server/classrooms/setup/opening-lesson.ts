import * as v from 'valibot';
import { complaint } from '../../../shared/base/complaint.ts';
import { Lesson } from '../../../shared/teaching/lesson.ts';
import { pointsOf } from '../../../shared/teaching/points.ts';
import { scriptsOf } from '../../../shared/teaching/scripted-runs.ts';
import type { Command } from '../../../shared/engine/command.ts';
import { english } from '../../../shared/lessons/english/index.ts';
import { LESSONS } from '../../../shared/lessons/index.ts';
import { OpeningForm } from '../../../shared/recording/opening-form.ts';
import { compileScript } from '../../../shared/simulate/compile.ts';
import { ScriptError } from '../../../shared/simulate/script.ts';
import type { Overflow } from '../../../shared/wire/classroom.ts';
import type { Beginning } from './begin-class.ts';
import { OpeningError } from './opening-error.ts';

/** How a class begins that is given a lesson: one of ours by its name, or somebody's own. Throws OpeningError. */
export function openingOf(
  given: unknown,
): Beginning & { readonly form: OpeningForm; readonly overflow: Overflow } {
  const lesson = typeof given === 'string' ? findLesson(given) : given;
  const parsed = v.safeParse(Lesson, lesson);
  if (!parsed.success) throw new OpeningError(`lesson.${complaint(parsed.issues)}`);
  try {
    for (const script of Object.values(scriptsOf(parsed.output))) compileScript(script);
    pointsOf(parsed.output);
    if (typeof parsed.output.script.nodes !== 'number')
      throw new OpeningError(
        'lesson.script.nodes: must be a number, because students sit at n1, n2 and so on',
      );
    const { header, entries, places } = compileScript(parsed.output.script);
    const { system, knobs, stores, workload, nodes, spares, groups } = header;
    const form = v.parse(OpeningForm, {
      system,
      knobs,
      ...(stores === undefined ? {} : { stores }),
      workload,
      nodes: nodes.length - (spares?.length ?? 0),
      spares: spares?.length ?? 0,
      groups,
    });
    const commands = entries.flatMap(({ command }, i): Command[] =>
      places[i] === 'distances' ? [command] : [],
    );
    // As many clusters of the very size that the lesson was tried with as there are people for.
    return { form, overflow: 'grow', lesson: parsed.output, commands };
  } catch (error) {
    if (error instanceof ScriptError) throw new OpeningError(`lesson.script.${error.message}`);
    throw error;
  }
}

function findLesson(id: string): unknown {
  const facts = LESSONS.find((lesson) => lesson.id === id);
  if (facts === undefined) throw new OpeningError(`lesson: there is no lesson ${id}`);
  return { ...facts, words: english[id] };
}
