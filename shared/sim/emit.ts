import * as v from 'valibot';
import { Name, Value } from './operation.ts';

// A node can run an external program in place of a built-in protocol. These schemas validate what such a program
// produced, which enters the simulation as an `emit` command.

/** The limits of one `emit` command. Lengths are in characters. */
export const EMIT_LIMITS = {
  lines: 200,
  lineLength: 8192,
  notes: 20,
  /** The length of a note, a version or an exit reason. */
  textLength: 300,
  copies: 20,
  /** The number of items in a copy that is a list. */
  items: 100,
};

const Text = v.pipe(v.string(), v.maxLength(EMIT_LIMITS.textLength));

const Copy = v.strictObject({
  key: Name,
  value: v.union([Value, v.pipe(v.array(Value), v.maxLength(EMIT_LIMITS.items))]),
  version: Text,
});
/** The value that a program reports for a key. It is used only for display. */
export type Copy = v.InferOutput<typeof Copy>;

const ProgramOutput = v.strictObject({
  /** Standard output. Lines stay text: canonical JSON would reorder their keys, and has no fractions. */
  lines: v.pipe(
    v.array(v.pipe(v.string(), v.maxLength(EMIT_LIMITS.lineLength))),
    v.maxLength(EMIT_LIMITS.lines),
  ),
  /** Standard error. */
  notes: v.optional(v.pipe(v.array(Text), v.maxLength(EMIT_LIMITS.notes))),
  /** Replaces the copies that the node shows. */
  copies: v.optional(v.pipe(v.array(Copy), v.maxLength(EMIT_LIMITS.copies))),
  /** The program's earliest timer is due after this many milliseconds. */
  wake: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(2 ** 31))),
  /** The program has ended, for this reason. */
  exit: v.optional(Text),
});
/** What a program outside the engine did in response to one input. */
export type ProgramOutput = v.InferOutput<typeof ProgramOutput>;

/** Records a program's output, so that a run replays without the program. It is not a command that people can give. */
export const EmitCommand = v.strictObject({ kind: v.literal('emit'), node: Name, output: ProgramOutput });
export type EmitCommand = v.InferOutput<typeof EmitCommand>;
