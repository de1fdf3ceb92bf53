import { CHOICES, STAGES, type Choice, type Stage } from './model.ts';

/** `reader`: a person, or the node of a bot. */
export type ReadKey = {
  readonly reader: string;
  readonly stage: Stage;
  readonly choice: Choice;
  readonly number: number;
};

/** A read's request ID says whose it is. It begins as on every board. */
export function refOfRead(round: number, { reader, stage, choice, number }: ReadKey): string {
  return `board-${round}-${stage[0]}${choice[0]}${number}-${reader}`;
}

/** Null unless the request ID belongs to a read of this round. */
export function readOfRef(ref: string | null, round: number): ReadKey | null {
  const [, inRound, stageLetter, choiceLetter, number, reader] =
    /^board-(\d+)-(\w)(\w)(\d+)-(.+)$/.exec(ref ?? '') ?? [];
  const stage = STAGES.find((name) => name[0] === stageLetter);
  const choice = CHOICES.find((name) => name[0] === choiceLetter);
  if (Number(inRound) !== round || stage === undefined || choice === undefined || reader === undefined)
    return null;
  return { reader, stage, choice, number: Number(number) };
}
