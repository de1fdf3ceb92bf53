<script lang="ts">
  import { formatList } from '#shared/text/lists.ts';
  import ExplanationText from '#client/src/features/explanation/ExplanationText.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Decisions from '../../panels/people/Decisions.svelte';
  import ForkOptions from './ForkOptions.svelte';
  import QuestionNotes from './QuestionNotes.svelte';
  import { adviceFor } from './advice.ts';
  import type { LessonProps } from './props.ts';
  import { waitingLines } from './waiting.ts';
  import { t } from './messages.ts';

  /** The slide's explanation, and below it what only the teacher should read. */
  let { classroom, slide, notes }: LessonProps = $props();

  const endsClass = $derived(notes.next.does === 'end' && classroom.plan.successor !== null);
  const advice = $derived(endsClass ? t('advice.classOver') : adviceFor(slide, notes));
  const waiting = $derived(waitingLines(notes));
  const isAtQuestion = $derived(notes.nextQuestion === undefined);
  const question = $derived(isAtQuestion ? notes.question : (notes.nextQuestion ?? null));
  const paragraphs = $derived(notes.explanation?.paragraphs ?? []);
  // A result without texts of its own has its question's `explains` as both its explanation and its note.
  const isRepeated = $derived(wordsIn(notes.say ?? '') === wordsIn(paragraphs.join(' ')));
  const say = $derived(isRepeated ? null : notes.say);
  const { unchecked = [] } = $derived(notes);
  const isUnchecked = $derived(unchecked.includes(slide.index));
  /** The lobby has no number. */
  const uncheckedNumbers = $derived(unchecked.filter((index) => index > 0).map(String));

  function wordsIn(text: string): string {
    return text.replace(/\s+/g, ' ');
  }
</script>

{#if isUnchecked || uncheckedNumbers.length > 0}
  <p class="callout tint-info text-s">
    {#if isUnchecked}<b>{t('unchecked.here', { number: slide.index })}</b>{/if}
    {#if uncheckedNumbers.length > 0}
      {t('unchecked.slides', { count: uncheckedNumbers.length, numbers: formatList(uncheckedNumbers) })}
    {/if}
    {#if !isUnchecked}<b>{t('unchecked.notHere', { number: slide.index })}</b>{/if}
  </p>
{/if}
{#if paragraphs.length > 0}
  <section>
    <h2>{t('explanation')}</h2>
    {#key slide.index}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="reading" role="group" aria-label={t('explanation')} tabindex="0" data-scrolls>
        <ExplanationText {paragraphs} />
      </div>
    {/key}
  </section>
{/if}
{#if say !== null}
  <section>
    <h2>{t('say')}</h2>
    <p class="lead"><LessonText text={say} /></p>
  </section>
{/if}
{#if slide.fork !== undefined}
  <details>
    <summary>{t('fork.playOption')}</summary>
    <ForkOptions fork={slide.fork} controls={classroom.lessonControls} />
  </details>
{/if}
{#if advice !== null}
  <section>
    <h2>{t('todo')}</h2>
    <p class={{ lead: say === null }}>{advice}</p>
  </section>
{/if}
{#if ['lobby', 'scene', 'round'].includes(slide.content.kind)}<Decisions {classroom} />{/if}
{#if waiting.length > 0}
  <section class="waiting callout">
    <h2>{t('waitingFor')}</h2>
    {#each waiting as { card, names } (card)}
      <p>
        <b><LessonText text={card} inline />:</b> <bdi translate="no">{names}</bdi>
      </p>
    {/each}
  </section>
{/if}
<!-- The projector may still mirror this screen in the lobby, and the answers would give the lesson away. -->
{#if slide.section !== 'lobby' && question !== null}
  <section>
    <h2>{t(isAtQuestion ? 'question' : 'nextQuestion')}</h2>
    <!-- The answer is hidden again for each new question, also when the same lesson is restarted. -->
    {#key `${notes.act} ${question.text}`}<QuestionNotes {question} />{/key}
  </section>
{/if}

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
    overflow-wrap: anywhere;
  }
  h2 {
    color: var(--accent);
    font-size: var(--text-s);
  }
  .lead {
    font-size: clamp(var(--text-m), 1.6vw, var(--text-xl));
    line-height: 1.4;
  }
  /* A long explanation scrolls by itself, so that the notes below it stay in view. A shadow shows that there is more. */
  @media (min-width: 64.01rem) {
    .reading {
      max-height: 30vh;
      overflow-y: auto;
      outline-offset: -2px;
      background:
        linear-gradient(to top, var(--surface) 50%, transparent) bottom / 100% 2rem no-repeat local,
        linear-gradient(to top, var(--line), transparent) bottom / 100% 0.6rem no-repeat;
    }
  }
  .waiting {
    background: var(--pending-tint);
  }
  .waiting h2 {
    color: var(--pending);
  }
</style>
