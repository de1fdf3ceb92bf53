import * as v from 'valibot';

const MESSAGE = {
  key: v.string(),
  values: v.optional(v.record(v.string(), v.union([v.string(), v.number()]))),
};

/** A message of the guide with its arguments, which each screen words in its own language. */
export const Phrase = v.object({
  ...MESSAGE,
  /** Becomes the argument `list`: A, B, and C. */
  list: v.optional(v.array(v.union([v.string(), v.object(MESSAGE)]))),
  /** Becomes the argument `alternatives`: A or B. */
  alternatives: v.optional(v.array(v.string())),
});
export type Phrase = v.InferOutput<typeof Phrase>;

/** The sentences of a question, and one phrase for each choice. */
export const AskedPhrases = v.object({ text: v.array(Phrase), choices: v.array(Phrase) });

/** `why` is null until the question is graded. */
export const QuestionPhrases = v.object({ ...AskedPhrases.entries, why: v.nullable(v.array(Phrase)) });
export type QuestionPhrases = v.InferOutput<typeof QuestionPhrases>;
