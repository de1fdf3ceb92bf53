import CanvasScreen from '../canvas/CanvasScreen.svelte';
import InsideScreen from '../canvas/inside/InsideScreen.svelte';
import { t } from '../canvas/node/messages.ts';
import { wordQuestion } from '../canvas/word-question.ts';
import type { NodeMode } from './mode.ts';

export const mode: NodeMode = {
  Screen: CanvasScreen,
  Inside: InsideScreen,
  badgeOf: ({ work: { role } }) => ({ label: t(`role.${role}`), isLeader: role === 'leader' }),
  wordQuestion,
  stepOf: ({ painting: { view } }) => view && `${view.picture.number} ${view.phase}`,
};
