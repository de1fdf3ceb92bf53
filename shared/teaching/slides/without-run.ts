import type { SlideOf } from '../slide-spec.ts';

/* Ways to remove a run from a slide that several kinds share. */

/** For a slide that shows nothing but its run. */
export function unlessShowing<Spec extends SlideOf<'scene' | 'recap'>>(spec: Spec, run: string): Spec | null {
  return spec.run === run ? null : spec;
}

export function withoutPicture<Spec extends SlideOf<'result' | 'term'>>(spec: Spec, run: string): Spec {
  return spec.picture?.run === run ? { ...spec, picture: undefined } : spec;
}

export function withoutQuestionPicture<Spec extends SlideOf<'question' | 'fork' | 'exercise'>>(
  spec: Spec,
  run: string,
): Spec {
  return spec.about?.run === run ? { ...spec, about: undefined, preview: undefined } : spec;
}
