import { retryLoad } from '../../../net/retry-load.ts';

export const closingScreens = () => import('../canvas/closing-screens.ts');

export const decisionScreen = () => retryLoad(() => import('../decision/DecisionScreen.svelte'));

export const exerciseCard = () => retryLoad(() => import('../exercise/ExerciseCard.svelte'));

export const wallFigure = () => retryLoad(() => import('../lesson/WallFigure.svelte'));

export const myClass = () => retryLoad(() => import('../frame/MyClass.svelte'));

export const plainResult = () => retryLoad(() => import('../plain/result/ResultScreen.svelte'));

export const seatMenu = () => import('../frame/SeatMenu.svelte');

export const sharedBrowser = () => retryLoad(() => import('../join/shared-browser.ts'));

export const proposalForm = () => retryLoad(() => import('../merge/ProposalForm.svelte'));
