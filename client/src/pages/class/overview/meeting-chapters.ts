import type { Chapter } from '#shared/story/model.ts';
import type { HeldMeeting } from '#shared/wire/class-overview.ts';

/** The chapters of one meeting, in the order in which its wall showed them. One without an entry goes by its act. */
export function chaptersOfMeeting({ acts, entries }: HeldMeeting, chapters: readonly Chapter[]): Chapter[] {
  const positions = new Map(entries.map(({ id }, index) => [id, index]));
  const placed = chapters.flatMap((chapter) => {
    const { entries: ids = [], act, kind } = chapter;
    const unlisted = kind === 'comparison' ? entries.length : -1;
    const position =
      ids.length === 0 && acts.includes(act) ? unlisted : ids.flatMap((id) => positions.get(id) ?? [])[0];
    return position === undefined ? [] : { chapter, position };
  });
  return placed
    .sort((a, b) => a.chapter.act - b.chapter.act || a.position - b.position)
    .map(({ chapter }) => chapter);
}
