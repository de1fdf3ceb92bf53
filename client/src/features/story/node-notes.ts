import type { OwnPart, RoundChapter } from '../../../../shared/story/model.ts';
import type { MessagePart } from '../../text/message-types.ts';
import { t } from './messages.ts';
import type { Note } from './step.ts';

/** What the reader's node did during the cut. Nothing where that is unknown, as in a round that 0.6.0 stored. */
export function roleNotes({ setup }: RoundChapter, { part }: OwnPart): Note[] {
  if (part !== undefined) return ownNote(t.parts(`role.${part.role}`, { leader: part.leader ?? '' }));
  return setup === 'split-brain' || setup === 'merge' ? ownNote(t.parts('role.alone')) : [];
}

/** Explains the reader's result by what their node could reach. */
export function whyNotes({ setup }: RoundChapter, { part, strokes = [] }: OwnPart): Note[] {
  if (part !== undefined) {
    const { role, reached, voters } = part;
    const needed = Math.floor(voters / 2) + 1;
    const values = { reached, voters, needed, isCache: role === 'cache' };
    return ownNote(t.parts(reached >= needed ? 'why.quorum' : 'why.noQuorum', values));
  }
  if (setup === null || strokes.length === 0) return [];
  if (setup === 'quorum-loss') return ownNote(t.parts('why.leader'));
  const hasRival = strokes.some(({ answer, rival }) => answer === 'yours' && rival !== null);
  return ownNote(t.parts(hasRival ? `why.${setup}` : 'why.noRival'));
}

function ownNote(text: readonly MessagePart[]): Note[] {
  return [{ kind: 'own', text }];
}
