import type { RoundBoardId } from '#shared/boards/boards.ts';
import type { ChapterSteps } from './boards/chapter-steps.ts';
import { chapterSteps as reads } from './boards/reads/chapter.ts';
import { chapterSteps as shop } from './boards/shop/chapter.ts';

/** Null for a board whose acts the story tells as free play. */
const STEPS: { readonly [B in RoundBoardId]: ChapterSteps<B> | null } = { plain: null, reads, shop };

export function boardSteps<B extends RoundBoardId>(
  ...[chapter, own, questions]: Parameters<ChapterSteps<B>>
): ReturnType<ChapterSteps<B>> {
  return STEPS[chapter.board]?.(chapter, own, questions) ?? { steps: [], outcome: [] };
}
