import { LazyTable } from '#client/src/net/lazy-table.svelte.ts';
import CanvasScreen from './CanvasScreen.svelte';
import { t } from './node/messages.ts';
import type * as VoteParts from './vote-parts.ts';
import type { NodeMode } from '../modes/mode.ts';
import { canvasVote, insideCanvas } from '../node/cards.ts';

const LATER_PARTS = new LazyTable<'vote', typeof VoteParts>({ vote: canvasVote });

export const canvasMode: NodeMode = {
  Screen: CanvasScreen,
  inside: async () => (await insideCanvas()).default,
  badgeOf: ({ work: { role, leader } }) => ({
    label: role === 'follower' ? t('role.follower', { leader: leader?.id ?? '' }) : t(`role.${role}`),
    isLeader: role === 'leader',
  }),
  wordQuestion(question, student) {
    const parts = LATER_PARTS.get('vote');
    return parts === 'failed' ? question : (parts?.wordQuestion(question, student) ?? null);
  },
  stepOf: ({ painting: { view } }) => view && `${view.picture.number} ${view.phase}`,
};
