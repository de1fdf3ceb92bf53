import { isGradable, type Question, type Topic } from '../questions/question.ts';
import { questionWords as words, servedWords } from './words.ts';

/** The choices of the question about the heal. Stored votes depend on this order. */
export const HEAL_OUTCOMES = ['adopted', 'overwritten', 'conflict', 'combined', 'diverged'] as const;
export type HealOutcome = (typeof HEAL_OUTCOMES)[number];

/** Release 0.4 stored the guide's questions without a topic. */
const LEGACY_WRITES = 'During the partition, both sides try to write. Which writes will be confirmed?';
const LEGACY_HEAL = /^After the heal, what will be stored under “(.+)”\?$/;

/** Null unless this is one of the guide's questions that a replay decides. */
export function topicOf(question: Question): Topic | null {
  if (question.topic?.kind === 'canvas' || question.topic?.kind === 'canvas-vote') return null;
  return question.topic ?? (isGradable(question) ? legacyTopic(question.text) : null);
}

/** Released clients refuse new fields, so screens get no topic and recognise the guide's questions by their words. */
export function isSuggested(text: string, choices: readonly string[]): boolean {
  return (
    text.endsWith(words.whoCanWrite) ||
    text.endsWith(servedWords.whoIsServed) ||
    choices[0] === words.outcomes.adopted ||
    legacyTopic(text) !== null
  );
}

function legacyTopic(text: string): Topic | null {
  if (text === LEGACY_WRITES) return { kind: 'writes' };
  const key = LEGACY_HEAL.exec(text)?.[1];
  return key === undefined ? null : { kind: 'heal', key };
}
