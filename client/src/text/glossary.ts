import { lookUp } from '#shared/base/table.ts';
import { findErrorEntry } from '#shared/describe/error-entry.ts';
import type { OutcomeKind } from '#shared/describe/outcome.ts';
import { outcomeMeaning } from '#shared/describe/outcomes/outcome-text.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { systemFor, type System } from '#shared/systems/system.ts';
import { t } from './glossary/messages.ts';

/** What can be tapped: a word of the field, the version beside a value, or the literal error of a real client. */
export type Tapped = {
  readonly kind: 'word' | 'version' | 'error';
  /** As it stands on the screen. */
  readonly text: string;
  /** The untranslated word, the key that has the version, or the error. */
  readonly of: string;
  /** For an error: the class of its request, since the same error can mean either. */
  readonly outcomeClass?: OperationRecord['class'] | undefined;
};

/** `lang` is set if the sentence is the system's own, in English. */
type Explanation = { readonly text: string; readonly lang?: string };

/** The words for how a request ended. A protocol's notes use some of them too. */
const OUTCOMES: Readonly<Record<string, OutcomeKind>> = {
  ok: 'ok',
  failed: 'failed',
  abandoned: 'abandoned',
  unknown: 'unknown',
  pending: 'pending',
  waiting: 'pending',
  'not-applied': 'not-applied',
};
const EXPORTED_NAMES: Readonly<Record<string, string>> = {
  failed: 'fail',
  abandoned: 'fail',
  unknown: 'info',
};

/** Systems that number their values as another does. */
const VERSIONED_LIKE: Readonly<Record<string, string>> = {
  dynamo: 'vector-clock',
  riak: 'vector-clock',
  voldemort: 'vector-clock',
  cassandra: 'last-write-wins',
  'single-copy': 'primary-replica',
};

function explainPhrase(phrase: string): string | null {
  const outcome = lookUp(OUTCOMES, phrase);
  if (outcome === undefined) return t.lookUp(`word.${phrase}`);
  const [meaning, name] = [outcomeMeaning(outcome), lookUp(EXPORTED_NAMES, outcome)];
  return name === undefined ? meaning : t('exportedAs', { meaning, name });
}

/** Explains the longest known phrase in a label: `region server` is not a region. */
function explainWord(label: string): string | undefined {
  const words = label.toLowerCase().split(/[^a-z.?-]+/);
  const phrases = words.flatMap((_, from) =>
    words.slice(from).map((_word, more) => words.slice(from, from + more + 1).join(' ')),
  );
  return phrases
    .sort((a, b) => b.length - a.length)
    .flatMap((phrase) => explainPhrase(phrase) ?? [])
    .at(0);
}

/**
 * One plain sentence on something that stands on a screen of this system: a word, the version beside a value of the key
 * `of`, or a literal error. An engine of another release may use words that have only a general explanation.
 */
export function explain(
  kind: Tapped['kind'],
  of: string,
  system: System,
  outcomeClass?: Tapped['outcomeClass'],
): Explanation {
  if (kind === 'word') return { text: explainWord(of) ?? t('otherWord') };
  if (kind === 'version') {
    const { id } = systemFor(system, of);
    return { text: t.lookUp(`version.${lookUp(VERSIONED_LIKE, id) ?? id}`) ?? t('otherVersion') };
  }
  const entry = findErrorEntry(system.errors, of, outcomeClass);
  return entry ? { text: entry.when, lang: 'en' } : { text: t('otherError') };
}
