import { compileScript } from '#shared/simulate/compile.ts';
import type { Script } from '#shared/simulate/script.ts';
import type { OperationFilter } from '#shared/teaching/grading/fact.ts';
import { faultsAfter } from '#shared/teaching/grading/grading.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { firstSentence } from '../cluster-setup/families.ts';
import { systemOf } from './system-of.ts';
import { t } from './text/messages.ts';

/**
 * A first lesson around a script. Exactly one of its choices comes true in any run with a request; which one is for the
 * bots to find. Throws ScriptError.
 */
export function lessonFromScript(script: Script): Lesson {
  const { title = script.system, summary = '' } = systemOf(script) ?? {};
  const { from, until } = faultsAfter(compileScript(script).entries, 0);
  const isDuring = script.steps.some((step) => 'key' in step && step.at >= from && step.at < until);
  const ops: OperationFilter = isDuring ? { phase: 'during' } : {};
  return {
    id: 'my-lesson',
    minutes: 8,
    claims: [],
    script,
    // Otherwise the question would come after the requests that it asks about.
    asks: isDuring ? undefined : 0,
    choices: [
      { ops, are: { class: 'ok' } },
      { all: [{ ops: { ...ops, class: 'ok' } }, { ops: { ...ops, class: ['fail', 'info'] } }] },
      { ops: { ...ops, class: 'ok' }, count: 0 },
    ],
    expected: 0,
    words: {
      title: t('lesson.title', { system: title, hasFault: from !== Infinity }),
      question: t('lesson.question', { isDuring }),
      choices: [t('lesson.choices.all'), t('lesson.choices.some'), t('lesson.choices.none')],
      decides: t('lesson.decides'),
      explains: summary,
      hint: t('lesson.hint'),
      interview: t('lesson.interview', { system: title }),
      answer: firstSentence(summary),
    },
  };
}
