import { describeDamage } from '#shared/analysis/damage.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { moveText, wordDecision } from '#client/src/text/decisions.ts';
import { shownTeamTitle } from '../decisions/team-text.ts';
import { t as roundText } from './by-hand/messages.ts';
import { answerHeadline, askedHeadline, captionHeadline, reasonFrom } from './caption-headline.ts';
import type { ContentOf } from './content.ts';
import { resultSceneOf, type Display } from './display.ts';
import type { FrameHeadlineText } from '../frame/frame-headline.ts';
import { t } from './messages.ts';

/** The headline and the sentence of a slide. `showsOutcome`: false while that would give the picture's end away. */
export function slideHeadline(
  display: Exclude<Display, { kind: 'lobby' }>,
  showsOutcome: boolean,
): FrameHeadlineText {
  const held = (outcome: string | null): string => (showsOutcome ? (outcome ?? '') : '');
  switch (display.kind) {
    case 'scene':
      return { ...captionHeadline(display.content.caption), stress: held(display.content.outcome) };
    case 'text':
      return textHeadline(display.content);
    case 'question':
    case 'exercise':
      return questionHeadline(display.content);
    case 'pictured-result': {
      const { content, picture } = display;
      if (picture.caption !== null)
        return { ...captionHeadline(picture.caption), stress: held(picture.outcome) };
      if (content.beat === 'term') return captionHeadline(content.explanation);
      return resultHeadline(content, true);
    }
    case 'result':
      // Without a picture, the whole explanation stands in its place.
      return resultHeadline(display.content, resultSceneOf(display.content) !== null);
    case 'votes':
      // The slides that follow explain the votes.
      return resultHeadline(display.content, false);
    case 'term':
      return { text: display.term.name };
    case 'compare':
      return compareHeadline(display.content);
    case 'summary':
      return summaryHeadline(display.content);
    case 'moment': {
      const { content } = display;
      const outcome = momentOutcome(content);
      return {
        ...captionHeadline(content.caption),
        stress: content.side === 'node' ? outcome : held(outcome),
      };
    }
    case 'seats':
      return {
        ...captionHeadline(display.content.caption),
        stress: shownTeamTitle(display.content.cluster),
      };
    case 'debrief':
      return { ...captionHeadline(display.content.caption), stress: debriefOutcome(display.content) };
    case 'reveal':
    case 'round':
    case 'plot':
    case 'points':
      return captionHeadline(display.content.caption);
  }
}

/** Without a body, the caption is centred on the slide, like a title. */
export function textHeadline({ caption, textOnly }: ContentOf<'scene'>): FrameHeadlineText {
  return textOnly?.body == null ? { text: caption, isInContent: true } : captionHeadline(caption);
}

export function questionHeadline({ question, given }: ContentOf<'question'>): FrameHeadlineText {
  const stress = given === null ? '' : `${t('given')} ${given}`;
  return { ...askedHeadline(question.text, { isGoal: question.kind === 'goal' }), stress };
}

/** `quotesExplanation`: the explanation stands in for a missing `reason`. */
function resultHeadline(
  { headline, solution, reason, explanation }: ContentOf<'result'>,
  quotesExplanation: boolean,
): FrameHeadlineText {
  const answer = solution === undefined ? headline : t('wouldHaveWorked', { solution });
  return answerHeadline(answer, reason ?? (quotesExplanation ? reasonFrom(explanation) : ''));
}

export function compareHeadline({ caption, outcome }: ContentOf<'compare'>): FrameHeadlineText {
  return { ...captionHeadline(caption), stress: outcome ?? '' };
}

export function summaryHeadline(content: ContentOf<'summary'>): FrameHeadlineText {
  const { takeaway, scene, headline, explanation } = content;
  if (takeaway !== null) return captionHeadline(takeaway);
  return answerHeadline(headline, scene === null ? '' : reasonFrom(explanation));
}

/** The round's first damage and the move behind it. */
function debriefOutcome({ report, labels }: ContentOf<'debrief'>): string {
  if (report === null) return '';
  const [damage, ...others] = report.damage;
  if (damage === undefined) return roundText('noDamage', { count: report.score.fail, label: labels.fail });
  const cause = damage.move === null ? roundText('byRule') : moveText(damage.move);
  const more = others.length > 0 ? [roundText('moreDamage', { count: others.length })] : [];
  return joinSentences(describeDamage(damage), cause, ...more);
}

function momentOutcome({ moment, side }: ContentOf<'moment'>): string {
  if (moment === null) return '';
  const { move, damage } = moment;
  if (side === 'node') return moveText(move);
  return damage === null ? wordDecision(move, move.node).option(move.option).effect : describeDamage(damage);
}
