import { formatRoomCode } from '#shared/classroom/room-code.ts';
import type { Position } from '#shared/sequence/entries.ts';
import { screenTitle, stepTitle } from '#client/src/features/sequence/entry-title.ts';
import type { Move } from '../../frame/activity.ts';
import { t as frameText } from '../../frame/messages.ts';
import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
import type { FindCover } from './cover.ts';
import EarlierSlideNotes from './EarlierSlideNotes.svelte';
import { t } from './messages.ts';

/** After Back has left the part on the wall, or a jump. The large button only leads forward again. */
export const earlierScreenCover: FindCover = ({ classroom }) => {
  const { sequence, code } = classroom;
  const { lookingAt, after, present } = sequence;
  const entry = sequence.entryAt(lookingAt);
  if (lookingAt === null || entry === null) return null;
  const [next, current] = [sequence.entryAt(after), sequence.entryAt(present)];
  const place = current === null ? null : screenTitle(current, present?.step ?? 0);
  // Back has left the round or lesson at its first step, so Forward comes to that, and only Return to the present.
  const isAtEarlierStep = classroom.steps?.shown != null || classroom.slide?.isReview === true;
  const returnLabel =
    place === null || isAtEarlierStep ? t('earlier.returnToNow') : t('return', { step: place });
  const ask: Move = { label: t('pdf.ask'), press: () => (classroom.overlay = 'ask-about-slide') };
  const toPresent: Move = { label: returnLabel, press: () => classroom.returnToPresent() };
  const withdraw: Move = { label: t('earlier.withdraw'), press: () => classroom.cues.question('dismiss') };
  const vote = classroom.shownCase ?? classroom.question;
  const isVoteOpen = vote?.is === 'open';
  const wasAskedByMistake = isVoteOpen && current?.kind === 'question' && vote.answered?.count === 0;
  const leavesEarlierScreens: Move = {
    label: isAtEarlierStep && place !== null ? t('forward', { step: place }) : returnLabel,
    press: () => leaf(classroom, null),
    // Leafing on too far must not cut a network or close a vote.
    isRepeatable: current?.kind === 'pages',
  };
  return {
    title: screenTitle(entry, lookingAt.step),
    facts: formatRoomCode(code),
    steps: null,
    position: `earlier ${lookingAt.entry} ${lookingAt.step}`,
    lookingBack: {
      title: t('lookingBack'),
      text: place === null ? t('earlier.nothingUndone') : t('earlier.text', { place }),
    },
    main:
      next === null || after === null
        ? leavesEarlierScreens
        : {
            label: t('forward', { step: (next === entry ? stepTitle : screenTitle)(next, after.step) }),
            press: () => leaf(classroom, after),
            isRepeatable: true,
          },
    back: sequenceBack(classroom) ?? { label: frameText('back') },
    moves: [
      ...(next !== null || isAtEarlierStep ? [toPresent] : []),
      ...(wasAskedByMistake ? [withdraw] : []),
      ...(entry.kind === 'pages' ? [ask] : []),
    ],
    status: isVoteOpen ? [t('earlier.voteOpen')] : [],
    Details: EarlierSlideNotes,
  };
};

/** Back from a part's first step. Null at the meeting's first screen. */
export function sequenceBack(classroom: ConsoleClassroom): Move | null {
  const { before } = classroom.sequence;
  return before && { label: frameText('back'), press: () => leaf(classroom, before), isRepeatable: true };
}

function leaf({ sequence, slides }: ConsoleClassroom, position: Position | null): Promise<boolean> {
  slides.noteLeafing();
  return sequence.show(position);
}
