import { t as planText } from '#shared/plans/messages.ts';
import { pagesText } from '#shared/plans/slides.ts';
import { skillTitle } from '#shared/practice/skill-ids.ts';
import type { Entry } from '#shared/sequence/entries.ts';
import { roundTitle } from '../round/round-title.ts';
import { whatIfTitle } from '../round/what-if-text.ts';
import { t } from './messages.ts';

/** A question's title is its text. */
export function entryTitle(entry: Entry): string {
  switch (entry.kind) {
    case 'pages':
    case 'slides':
      return entry.title || planText('kind.pause');
    case 'question':
      return entry.skill === undefined ? entry.text : skillTitle(entry.skill);
    case 'round':
      if (entry.whatIf !== undefined && entry.whatIf !== 'again') return whatIfTitle(entry.whatIf);
      if (entry.setup !== null) return roundTitle(entry.setup, entry.paintingSteps);
      return t(entry.isFiveNodes === true ? 'fiveNodes' : 'freePlay');
    case 'comparison':
      return planText('step.compare');
    case 'lesson':
      return entry.title;
    case 'ending':
      return t('ending');
  }
}

/** A name for one screen that is short enough for a button. */
export function screenTitle(entry: Entry, step: number): string {
  if (entry.kind === 'question' && entry.skill === undefined) return planText('kind.question');
  if (entry.kind !== 'pages') return entryTitle(entry);
  const page = entry.pdf.first + step;
  return pagesText({ ...entry.pdf, first: page, last: page });
}

/** Like `screenTitle`, for a screen of the round or lesson that is on the wall already. */
export function stepTitle(entry: Entry, step: number): string {
  const key = 'steps' in entry ? entry.steps[step] : undefined;
  return key === undefined ? screenTitle(entry, step) : t(`step.${key}`);
}
