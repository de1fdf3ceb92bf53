import { t } from './messages.ts';
import type { Note, StepNotes, StudentQuestion } from './model.ts';

/** A text, and the facts that must all hold for it to be true of a run. */
export type Entry<Fact extends string> = { readonly when: readonly Fact[] } & (
  | { readonly kind: 'say' | 'reply' | 'private' | 'then'; readonly text: string }
  | { readonly kind: 'ask'; readonly text: string; readonly answer: string }
  | ({ readonly kind: 'question' } & StudentQuestion)
);

/**
 * A board's notes for each of its steps. Of several entries of one kind, or several answers to one student's question,
 * the first that holds is shown. So the entries for special cases come before the general one.
 *
 * Notes are read aloud, and quote no number or name from a run. If a sentence assumes anything, such as a complete
 * partition, list that fact, and add a run without it to `test/teaching-notes`. The facts of a result come from the
 * stored finding, so a later fault cannot change its notes.
 */
export type NoteTable<Step extends string, Fact extends string> = Readonly<
  Record<Step, () => readonly Entry<Fact>[]>
>;

/** A step, and what is known to be true at it. A run supplies this, but a plan can also state it. */
export type Moment<Step extends string, Fact extends string> = {
  readonly step: Step;
  readonly facts: Readonly<Partial<Record<Fact, boolean>>>;
  /** The words of the choice that a `reply` answers. */
  readonly wrongPrediction?: string | undefined;
};

type TextEntry = <Fact extends string = never>(text: string, ...when: Fact[]) => Entry<Fact>;

export const say: TextEntry = (text, ...when) => ({ kind: 'say', text, when });
export const reply: TextEntry = (text, ...when) => ({ kind: 'reply', text, when });
export const onlyForYou: TextEntry = (text, ...when) => ({ kind: 'private', text, when });
export const afterwards: TextEntry = (text, ...when) => ({ kind: 'then', text, when });

export function ask<Fact extends string = never>(text: string, answer: string, ...when: Fact[]): Entry<Fact> {
  return { kind: 'ask', text, answer, when };
}

export function ifAsked<Fact extends string = never>(
  question: string,
  answer: string,
  ...when: Fact[]
): Entry<Fact> {
  return { kind: 'question', question, answer, when };
}

export function notesAt<Step extends string, Fact extends string>(
  table: NoteTable<Step, Fact>,
  { step, facts, wrongPrediction }: Moment<Step, Fact>,
): StepNotes {
  const holding = table[step]().filter(({ when }) => when.every((fact) => facts[fact] === true));
  const chosen = holding.filter((entry) => holding.find((other) => areAlternatives(entry, other)) === entry);
  return {
    notes: chosen.flatMap((entry) => notesIn(entry, wrongPrediction)),
    questions: chosen.filter((entry) => entry.kind === 'question'),
  };
}

function areAlternatives(one: Entry<string>, other: Entry<string>): boolean {
  if (one.kind === 'question' && other.kind === 'question') return one.question === other.question;
  return one.kind === other.kind;
}

function notesIn(entry: Entry<string>, wrongPrediction: string | undefined): Note[] {
  switch (entry.kind) {
    case 'question':
      return [];
    case 'ask':
      return [
        { kind: 'ask', title: t('title.ask'), text: entry.text },
        { kind: 'answer', title: t('title.answer'), text: entry.answer },
      ];
    case 'reply':
      return wrongPrediction === undefined
        ? []
        : [{ kind: 'reply', title: t('title.reply', { choice: wrongPrediction }), text: entry.text }];
    case 'say':
    case 'private':
    case 'then':
      return [{ kind: entry.kind, title: t(`title.${entry.kind}`), text: entry.text }];
  }
}
