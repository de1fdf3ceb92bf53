import type { ActChapter, Chapter, StoryRound } from './model.ts';
import type { RoundScope } from './round-scope.ts';

export function isActChapter(chapter: Chapter): chapter is ActChapter {
  return chapter.kind !== 'slides' && chapter.kind !== 'question';
}

/** Null for a chapter that is no round. */
export function scopeOfChapter(chapter: Chapter): RoundScope | null {
  if (chapter.kind === 'board') return chapter.scope;
  const round = chapter.kind === 'round' ? chapter.round : null;
  return round && { board: 'canvas', picture: round.picture, revealedAt: round.revealedAt };
}

/** A chapter's round on the canvas, if it was played to its result. */
export function finishedRoundOf(chapter: Chapter | null): StoryRound | null {
  return chapter?.kind === 'round' && chapter.isLeftInCut !== true ? chapter.round : null;
}
