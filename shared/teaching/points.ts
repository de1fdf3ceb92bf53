import type { Entry } from '../engine/command.ts';
import { isAdministration, type OperationRequest } from '../sim/operation.ts';
import { compileScript } from '../simulate/compile.ts';
import { faultsAfter } from './grading.ts';
import type { Lesson } from './lesson.ts';

/** Something that happens in a lesson: a command, or an operation that one student in each cluster is to ask. */
export type Happening = {
  /** Virtual time of the script. */
  readonly at: number;
  readonly command: Entry['command'];
  /** The operation that a person asks; null for what the lesson does by itself. */
  readonly card: OperationRequest | null;
};

/** A part of the script, up to a virtual time of it. */
export type Scene = {
  readonly kind: 'before' | 'during' | 'after';
  readonly happenings: readonly Happening[];
  readonly until: number;
};

/**
 * What an instructor goes through, one press each: everything that happens before the question, the question, what
 * happens after it, what is left to look at when the faults are over, and who was right.
 */
export type Point = Scene | { readonly kind: 'ask' | 'grade' };

/** The points of a lesson, in order. Throws ScriptError. */
export function pointsOf({ script, asks, goal }: Lesson): Point[] {
  const { entries, places } = compileScript(script);
  const all = entries.flatMap(({ at, command }, i): Happening[] => {
    // Distances hold from the start, before anything happens.
    if (places[i] === 'distances') return [];
    const isCard =
      command.kind === 'operate' && places[i] !== 'load' && !isAdministration(command.operation.kind);
    return [{ at, command, card: isCard ? command.operation : null }];
  });
  const steps = entries.filter((_, i) => places[i] !== 'distances');
  const faults = faultsAfter(steps, 0);
  const asked = asks ?? (faults.from === Infinity ? 0 : faults.from);
  const mended = Math.max(asked, Math.min(faults.until, script.until));
  // To reach a goal people do what they want, as long as they want. The requests of the script show one way.
  const isFree = (at: number): boolean => goal !== undefined && at >= asked;
  const play = (kind: 'before' | 'during' | 'after', from: number, until: number): Point[] => {
    const happenings = all.filter(
      ({ at, card }) => at >= from && at < until && (card === null || !isFree(at)),
    );
    const last = happenings.at(-1);
    if (last === undefined) return [];
    return [{ kind, happenings, until: isFree(from) ? last.at : until }];
  };
  return [
    ...play('before', 0, asked),
    { kind: 'ask' },
    ...play('during', asked, mended),
    ...play('after', mended, script.until + 1),
    { kind: 'grade' },
  ];
}
