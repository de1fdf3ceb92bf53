import { retryLoad } from '#client/src/ui/retry-load.ts';
import { withTranslation } from '#client/src/net/with-translation.ts';

export const canvasVote = () =>
  retryLoad(() => withTranslation('canvas', () => import('../canvas/vote-parts.ts')));

export const closingScreens = () =>
  retryLoad(() => withTranslation('canvas', () => import('../canvas/closing-screens.ts')));

export const decisionScreen = () =>
  retryLoad(() => withTranslation('decision', () => import('../decision/DecisionScreen.svelte')));

export const exerciseCard = () =>
  retryLoad(() => withTranslation('figure', () => import('../exercise/ExerciseCard.svelte')));

export const insideCanvas = () =>
  retryLoad(() => withTranslation('canvas', () => import('../canvas/inside/InsideScreen.svelte')));

export const insideShop = () =>
  retryLoad(() => withTranslation('shop', () => import('../shop/InsideScreen.svelte')));

export const stoppedScreen = () =>
  retryLoad(() => withTranslation('stopped', () => import('../frame/Stopped.svelte')));

export const wallFigure = () =>
  retryLoad(() => withTranslation('figure', () => import('../lesson/WallFigure.svelte')));

export const myClass = () =>
  retryLoad(() => withTranslation('story', () => import('../frame/MyClass.svelte')));

export const ownJourneys = () =>
  retryLoad(() =>
    withTranslation('slow-motion', () => import('#client/src/features/slow-motion/OwnJourneys.svelte')),
  );

export const plainResult = () =>
  retryLoad(() => withTranslation('plain', () => import('../plain/result/ResultScreen.svelte')));

export const seatMenu = () => import('../frame/SeatMenu.svelte');

export const laterShopScreens = () =>
  retryLoad(() => withTranslation('shop', () => import('../shop/later-screens.ts')));

export const slideViewer = () =>
  retryLoad(() => withTranslation('slide', () => import('../slide/SlideViewer.svelte')));

export const spokenPicture = () =>
  retryLoad(() => withTranslation('spoken', () => import('../canvas/spoken/SpokenPicture.svelte')));

export const sharedBrowser = () => retryLoad(() => import('../join/shared-browser.ts'));

export const proposalForm = () =>
  retryLoad(() => withTranslation('plain', () => import('../merge/ProposalForm.svelte')));
