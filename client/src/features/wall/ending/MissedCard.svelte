<script lang="ts">
  import type { MeetingEnding } from '#shared/wire/meeting-ending.ts';
  import { happenedIn } from '#client/src/text/questions.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { worded } from '../../story/questions.ts';
  import { t } from '../messages.ts';

  /** A question that many students got wrong, with its answer and the reason. */
  const { question: past, answered, right }: NonNullable<MeetingEnding['missed']> = $props();

  /** A longer text is set smaller, so that the result above it keeps its room. In characters. */
  const SHORT_TEXT_MAX = 200;

  const question = $derived(worded(past, false));
  const { textScope: scope, why } = $derived(question);
  const asked = $derived(question.practice === undefined ? question.text : question.rule.join(' '));
  const answer = $derived(happenedIn(question) ?? '');
</script>

<section class={{ isLong: `${asked}${answer}${why ?? ''}`.length > SHORT_TEXT_MAX }}>
  <h2 class="text-accent">{t('missed', { count: answered - right, of: answered })}</h2>
  <p class="break-anywhere">
    <LessonText text={asked} {scope} inline />
    <b><LessonText text={answer} {scope} inline /></b>
  </p>
  {#if why !== null}
    <p class="text-soft break-anywhere"><LessonText text={why} {scope} inline /></p>
  {/if}
</section>

<style>
  section {
    padding: 0.45em 0.8em;
    border: 1px solid var(--line);
    border-radius: 0.75em;
    background: var(--surface);
    line-height: 1.25;
  }
  h2 {
    font-size: var(--type-s);
  }
  .isLong p {
    font-size: var(--type-s);
  }
</style>
