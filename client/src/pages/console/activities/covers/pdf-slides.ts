import type { Move } from '../../frame/activity.ts';
import { t as frameText } from '../../frame/messages.ts';
import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
import type { Cover } from './cover.ts';
import { sequenceBack } from './earlier-screen.ts';
import { t } from './messages.ts';
import SlideDetails from './SlideDetails.svelte';

/** Makes the cover of the teacher's slides turn the pages of their PDF, before it leads on. */
export function withPages(cover: Cover, classroom: ConsoleClassroom): Cover {
  const { slides, summary } = classroom;
  if (slides.open === null) return cover;
  const nextPage: Move = { label: t('pdf.nextPage'), press: () => slides.turnForward(), isRepeatable: true };
  const leadOn = async (): Promise<unknown> => (await slides.finishWithoutFile()) && cover.main.press?.();
  const press = cover.main.isOnward === true ? leadOn : cover.main.press;
  // One press too many while leafing must not start the next part.
  const afterLastPage: Move = { ...cover.main, press: () => slides.isLeafing || press?.() };
  const ask: Move = { label: t('pdf.ask'), press: () => (classroom.overlay = 'ask-about-slide') };
  const isMissing = slides.missingFiles.some(({ hash }) => hash === summary?.shownPage?.hash);
  const instead = slides.hasNextPage ? [cover.main] : [];
  return {
    ...cover,
    main: slides.hasNextPage ? nextPage : afterLastPage,
    back: sequenceBack(classroom) ?? { label: frameText('back') },
    moves: [...(isMissing ? instead : [ask]), ...(cover.moves ?? [])],
    notes: [],
    Details: SlideDetails,
  };
}
