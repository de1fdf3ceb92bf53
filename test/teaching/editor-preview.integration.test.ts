import { expect, test } from 'vitest';
import { dryRun } from '#client/src/features/lesson-picker/dry-run.ts';
import { displayOf } from '#client/src/features/slides/display.ts';
import { slideHeadline } from '#client/src/features/slides/slide-headline.ts';
import { listSlides } from '#client/src/pages/editor/slides/outline.ts';
import { wallSlide } from '#client/src/pages/editor/slides/wall-slide.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import type { Slide } from '#shared/teaching/slide.ts';
import { LISTED } from '../lessons/support.ts';
import { sweepEvery } from '../support/sweep.ts';
import { VirtualClass } from './virtual-class.ts';

/** What an author has written on a slide, its layout, and its picture's nodes. */
function appearance(slide: Slide): object {
  const display = displayOf(slide);
  const { question, rightChoice, term, scene, evidence, run, picture, runs } = display.content as Record<
    string,
    never
  >;
  return {
    section: slide.section,
    kind: display.kind,
    headline: display.kind === 'lobby' ? null : slideHeadline(display, true),
    shown: { rightChoice, term, evidence, run: run ?? null, picture, runs },
    choices: question?.choices,
    nodes: scene?.groups.map(({ nodes }) =>
      nodes.map(({ ids, holdings }) => [ids, holdings.map(({ values }) => values)]),
    ),
  };
}

// With a goal or with decisions by hand, the wall shows what the class did.
const scripted = LISTED.filter(
  ({ goal, script }) => goal === undefined && script.knobs?.byHand === undefined,
);

test.each(sweepEvery(4, scripted).map((file) => [file.id, file] as const))(
  'the editor shows the slides of %s as the wall does',
  async (id, file) => {
    const lesson = parseLesson(file);
    const { played } = dryRun(JSON.stringify(file));
    const slides = listSlides(lesson, played);
    const compared = new Set<string>();
    const room = await VirtualClass.open(id, 2);
    for (;;) {
      await room.until(() => ['slide', 'end'].includes(room.teacher.notes.next.does));
      // If the students' timing differed from the script's, the wall gets the outcome once it has been checked.
      await room.until(() => room.wall.slide.content.isPlaying !== true);
      const { slide } = room.wall;
      const { spec } = slides[slide.index];
      const preview = wallSlide(lesson, played, slides, slides[slide.index]);
      if (preview === null) expect(['lobby', 'reveal']).toContain(spec.kind);
      else {
        expect.soft(appearance(preview), `slide ${slide.index}`).toEqual(appearance(slide));
        compared.add(spec.kind);
      }
      if (slide.section === 'summary') break;
      await room.press('next');
    }
    expect([...compared]).toEqual(expect.arrayContaining(['question', 'result', 'summary']));
  },
);
