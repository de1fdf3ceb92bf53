import { isBot, painterOf, rivalOf } from './disputes.ts';
import type { Absence, Dispute, Rival } from './model.ts';

/** How a pair's choices relate. `alone`: only one of them chose. `mixed`: three or more disagreed in another way. */
export type Agreement = 'agreed' | 'alone' | 'all-mine' | 'all-yours' | 'mixed';

/** The cell that a student has been given. */
export function pairOf(disputes: readonly Dispute[], student: string): Dispute | undefined {
  return disputes.find((dispute) => dispute.stage !== 'unpaired' && rivalOf(dispute, student) !== undefined);
}

export function withChoice(dispute: Dispute, student: string, choice: string): Dispute {
  const rivals = dispute.rivals.map((rival) => (painterOf(rival) === student ? { ...rival, choice } : rival));
  return { ...dispute, rivals };
}

export function hasAnyChoice({ rivals }: Dispute): boolean {
  return rivals.some(({ choice }) => choice !== undefined);
}

/** Whether a pair has made a choice whose outcome is not known yet. */
export function isDeciding(dispute: Dispute): boolean {
  return dispute.stage === 'writing' || (dispute.stage === 'choosing' && hasAnyChoice(dispute));
}

export function undecidedStudents({ rivals }: Dispute): Rival[] {
  return rivals.filter((rival) => !isBot(rival) && rival.choice === undefined);
}

/** Makes the choices final. A bot chooses the first painter, and a student who has not chosen gets no say. */
export function withFinalChoices(dispute: Dispute, absenceOf: (rival: Rival) => Absence): Dispute {
  const rivals = dispute.rivals.map((rival): Rival => {
    if (isBot(rival)) return { ...rival, choice: dispute.rivals[0]?.value };
    return rival.choice === undefined ? { ...rival, absence: absenceOf(rival) } : rival;
  });
  return { ...dispute, rivals, stage: 'writing' };
}

/** Each version that somebody chose, with the first rival who chose it. */
export function distinctChoices({ rivals }: Dispute): { readonly keep: string; readonly chooser: Rival }[] {
  return rivals.flatMap((chooser, i) => {
    const keep = chooser.choice;
    const isFirst = keep !== undefined && rivals.findIndex(({ choice }) => choice === keep) === i;
    return isFirst ? [{ keep, chooser }] : [];
  });
}

export function agreementOf(dispute: Dispute): Agreement {
  const choosers = dispute.rivals.filter(({ choice }) => choice !== undefined);
  if (choosers.length < 2) return 'alone';
  if (distinctChoices(dispute).length === 1) return 'agreed';
  if (choosers.every(({ choice, value }) => choice === value)) return 'all-mine';
  return choosers.every(({ choice, value }) => choice !== value) ? 'all-yours' : 'mixed';
}
