import { persistently } from '../../ui/persistently.ts';

export const decisionScreen = () => persistently(() => import('./decision/DecisionScreen.svelte'));

export const laterCards = () => persistently(() => import('./later-cards.ts'));
