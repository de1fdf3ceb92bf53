import { stepAfter, stepBefore } from '#shared/round/steps.ts';
import { stepName } from '#client/src/features/round/step-names.ts';
import { liveNotesOf } from '#client/src/features/teaching-notes/live-notes.svelte.ts';
import type { Note } from '#client/src/features/teaching-notes/model.ts';
import { clockTime } from '#client/src/text/format.ts';
import { t as frameText } from '../../frame/messages.ts';
import { t as drawerText } from '../../panels/drawers/messages.ts';
import type { FindCover } from './cover.ts';
import { sequenceBack } from './earlier-screen.ts';
import { t } from './messages.ts';

/** These notes tell the class or the teacher what to do, which is over in a step that they look back at. */
const LEADING_NOTES: readonly Note['kind'][] = ['say', 'then'];

/** After Back in a round. The large button only leads forward again. */
export const earlierStepCover: FindCover = ({ classroom }, wall) => {
  const { steps, cues } = classroom;
  if (steps?.shown == null) return null;
  const [before, after] = [stepBefore(steps), stepAfter(steps)];
  const toPresent = {
    label: t('return', { step: stepName(steps.current) }),
    press: () => cues.lookBack(null),
  };
  // Only the wall has the facts as they were then.
  const teaching = wall?.pastStep === steps.shown ? liveNotesOf(wall.classroom, wall.live) : null;
  return {
    position: `step ${steps.shown}`,
    lookingBack: { title: t('lookingBack'), text: t('lookingBack.text', { step: stepName(steps.shown) }) },
    main:
      after === null
        ? toPresent
        : { label: t('forward', { step: stepName(after) }), press: () => cues.lookBack(after) },
    back:
      before === null
        ? (sequenceBack(classroom) ?? { label: frameText('back') })
        : { label: frameText('back'), press: () => cues.lookBack(before) },
    moves: after === null ? [] : [toPresent],
    notes: teaching?.notes.filter(({ kind }) => !LEADING_NOTES.includes(kind)) ?? [],
  };
};

/** A moment that the teacher has chosen with the slider, or from the list of moments. */
export const pastMomentCover: FindCover = ({ live: { pastView }, rewinder }) => {
  if (pastView === null) return null;
  return {
    position: 'past moment',
    lookingBack: { title: t('lookingBack'), text: t('pastMoment.text', { at: clockTime(pastView.at) }) },
    main: { label: drawerText('backToLive'), press: () => rewinder.show(null) },
    back: null,
  };
};
