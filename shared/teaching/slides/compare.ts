import { keysOf, lookUp } from '../../base/table.ts';
import { SLIDE_WORDS_MAX } from '../legibility.ts';
import { LessonError } from '../lesson-error.ts';
import type { SlideOf } from '../slide-spec.ts';
import { checkKnown } from './checks.ts';
import type { SlideKind } from './kind.ts';

export const compare: SlideKind<SlideOf<'compare'>> = {
  announces: () => 'compare',
  check(spec, { lesson, place, words }) {
    checkKnown(lesson, spec.runs, `${place}.runs`);
    for (const row of keysOf(spec.scenarios ?? {})) {
      if (!spec.runs.includes(row))
        throw new LessonError(
          `${place}.scenarios.${row}`,
          `must be one of the slide's runs: ${spec.runs.join(', ')}`,
        );
      checkKnown(lesson, runsInRow(spec, row), `${place}.scenarios.${row}`);
    }
    const unnamed = spec.checks.find(({ id }) => lookUp(words.checks ?? {}, id) === undefined);
    if (unnamed !== undefined)
      throw new LessonError(`words.slides.${spec.id}.checks.${unnamed.id}`, 'is missing');
  },
  runs: (spec) => spec.runs.flatMap((run) => runsInRow(spec, run)),
  text({ caption, outcome, checks = {} }, { runs }, { words }) {
    const names = runs.map((run) => lookUp(words.runs ?? {}, run) ?? run);
    const cells = keysOf(checks).flatMap((id) => [checks[id]?.label, ...names.map(() => checks[id]?.yes)]);
    return { texts: [caption, outcome, ...names, ...cells], max: SLIDE_WORDS_MAX };
  },
  fields: (spec) => [{ field: 'outcome', of: spec }],
};

/** The runs that one row of a comparison stands for. */
export function runsInRow({ scenarios = {} }: SlideOf<'compare'>, run: string): string[] {
  return [run, ...(lookUp(scenarios, run) ?? [])];
}
