import { t } from './messages.ts';
import type { Section, StoryStep } from '../../../features/story/step.ts';

/** One step among all steps of a story. `address` names it in a link, such as `2-1-3/result`. */
export type StoryPosition = { readonly address: string; readonly section: Section; readonly step: StoryStep };

export function placesOf(sections: readonly Section[]): StoryPosition[] {
  return sections.flatMap((section) =>
    section.steps.map((step) => ({ address: `${section.id}/${step.key}`, section, step })),
  );
}

/**
 * The index of a step, or else of its chapter's first, or else of the first from its act on. A chapter's ID and steps
 * change when its replay arrives.
 */
export function findPlace(places: readonly StoryPosition[], address: string): number {
  const [chapter = ''] = address.split('/');
  const act = parseInt(chapter);
  const candidates = [
    places.findIndex((place) => place.address === address),
    places.findIndex(({ section }) => section.id === chapter),
    places.findIndex(({ section }) => (section.chapter?.act ?? 0) >= act),
  ];
  return candidates.find((index) => index !== -1) ?? 0;
}

/** Where the tools open: at the step's own moment, or else at its chapter's first. */
export function momentOf({ section, step }: StoryPosition): number | undefined {
  return step.at ?? section.steps.find(({ at }) => at !== undefined)?.at;
}

/** What the large button says. */
export function nextLabel(current: StoryPosition, next: StoryPosition | undefined): string {
  if (next === undefined) return t('restart');
  if (next.section === current.section) return t(`next.${next.step.entrance}`);
  const kind = next.section.chapter?.kind;
  return t(kind === undefined || kind === 'free-play' || kind === 'board' ? 'next.step' : `next.${kind}`);
}
