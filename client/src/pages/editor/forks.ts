import { lookUp } from '#shared/base/table.ts';
import { branchOf } from '#shared/teaching/planning/forks.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import type { SlideSpec } from '#shared/teaching/slide-spec.ts';
import { t } from './text/edits/messages.ts';

/** The text of the option that leads to a slide; undefined outside a branch. */
export function optionText({ slides = [], words }: Lesson, index: number): string | undefined {
  const slide = slides[index];
  const branch = slide === undefined ? undefined : branchOf(slide);
  const fork = slides.slice(0, index).findLast((earlier) => earlier.kind === 'fork');
  if (branch === undefined || fork === undefined) return undefined;
  return lookUp(lookUp(words.slides ?? {}, fork.id)?.options ?? {}, branch) ?? branch;
}

/**
 * Prepares forks for the removal of some slides. An option goes with its last slide, and a fork with fewer than two
 * options is added to `removed`. The remaining branches of a removed fork become ordinary slides.
 */
export function pruneForks(
  { slides = [], words }: Lesson,
  selected: readonly SlideSpec[],
): { readonly removed: readonly SlideSpec[]; readonly sideEffect: string | null } {
  const removed = [...selected];
  const changes = new Set<string>();
  for (const [index, fork] of slides.entries()) {
    if (fork.kind !== 'fork') continue;
    const kept = branchSlides(slides, index).filter((slide) => !selected.includes(slide));
    const emptied = fork.branches.filter((branch) => !kept.some((slide) => branchOf(slide) === branch));
    fork.branches = fork.branches.filter((branch) => !emptied.includes(branch));
    if (selected.includes(fork) || fork.branches.length < 2) {
      removed.push(fork);
      for (const slide of kept) if ('branch' in slide) slide.branch = undefined;
      changes.add(t('forkRemoved'));
      continue;
    }
    const options = lookUp(words.slides ?? {}, fork.id)?.options ?? {};
    for (const branch of emptied) {
      changes.add(t('optionRemoved', { option: lookUp(options, branch) ?? branch }));
      delete options[branch];
    }
  }
  return { removed, sideEffect: changes.size === 0 ? null : [...changes].join(' ') };
}

function branchSlides(slides: readonly SlideSpec[], fork: number): SlideSpec[] {
  const end = slides.findIndex((slide, i) => i > fork && branchOf(slide) === undefined);
  return slides.slice(fork + 1, end === -1 ? undefined : end);
}
