<script lang="ts">
  import { lessonLanguage } from '#shared/text/catalogue.ts';
  import QuestionBar from '../poll/QuestionBar.svelte';
  import Decisions from './Decisions.svelte';
  import ForkOptions from './ForkOptions.svelte';
  import QuestionNotes from './QuestionNotes.svelte';
  import { adviceFor } from './advice.ts';
  import type { LessonProps } from './props.ts';
  import { waitingLines } from './waiting.ts';
  import { t } from './messages.ts';

  /** What only the teacher should read. */
  let { classroom, slide, notes }: LessonProps = $props();

  const endsClass = $derived('setup' in (classroom.partAfterLesson ?? {}));
  const advice = $derived(endsClass ? t('advice.classOver') : adviceFor(slide, notes));
  const waiting = $derived(waitingLines(notes));
  const { poll } = $derived(classroom);
  const say = $derived(poll === null ? notes.say : null);
</script>

{#if say !== null}
  <section>
    <h2>{t('say')}</h2>
    <p class="lead" dir="auto" lang={lessonLanguage()}>{say}</p>
  </section>
{/if}
{#if slide.fork !== undefined && poll === null}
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
{#if poll !== null}
  <section>
    <h2>{t('poll')}</h2>
    <QuestionBar {classroom} question={poll} />
  </section>
{:else}
  {#if ['lobby', 'scene', 'round'].includes(slide.content.kind)}<Decisions {classroom} />{/if}
  {#if waiting.length > 0}
    <section class="waiting callout">
      <h2>{t('waitingFor')}</h2>
      {#each waiting as { card, names } (card)}<p><b>{card}:</b> <bdi translate="no">{names}</bdi></p>{/each}
    </section>
  {/if}
  <!-- The projector may still mirror this screen in the lobby, and the answers would give the lesson away. -->
  {#if slide.section !== 'lobby'}
    <section>
      <h2>{t('question')}</h2>
      <!-- The answer is hidden again for each new question, also when the same lesson is restarted. -->
      {#key `${notes.act} ${notes.question.text}`}<QuestionNotes question={notes.question} />{/key}
    </section>
  {/if}
  {#if notes.faq.length > 0 && slide.section !== 'lobby'}
    <section>
      <h2>{t('faq')}</h2>
      {#each notes.faq as { question, answer }, index (index)}
        <p dir="auto" lang={lessonLanguage()}><b>{question}</b> {answer}</p>
      {/each}
    </section>
  {/if}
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
  .waiting {
    background: var(--pending-tint);
  }
  .waiting h2 {
    color: var(--pending);
  }
</style>
