<script lang="ts">
  import { OUTCOME_MARKS } from '#shared/describe/outcome.ts';
  import { outcomePhrase } from '#shared/describe/outcomes/outcome-text.ts';
  import type { EvidenceLine } from '#shared/teaching/slide.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import OutcomeMark from '#client/src/ui/OutcomeMark.svelte';
  import { t } from './messages.ts';

  /** The requests that decided the answer, under the name of their run. */
  const { lines }: { readonly lines: readonly EvidenceLine[] } = $props();

  const LINES_MAX = 5;
  const shown = $derived(lines.slice(-LINES_MAX));
</script>

<ul>
  {#each shown as { run, who, action, outcomeKind: kind, got, error, waited }, index (index)}
    {const mark = $derived(OUTCOME_MARKS[kind])}
    {#if run !== null && run !== shown[index - 1]?.run}
      <li class="run">
        <LessonText text={run} inline />
      </li>
    {/if}
    <li>
      <OutcomeMark outcome={mark} size="1.1em" />
      <p>
        <b><LessonText text={who} inline />:</b>
        <bdi><LessonText text={action} inline /></bdi> →
        <b class={mark}>
          <LessonText
            text={
              kind === 'ok' && got !== null
                ? got === ''
                  ? t('returnedNothing')
                  : t('returned', { value: got })
                : outcomePhrase(kind)
            }
            inline
          />
        </b>
        {#if waited !== undefined}
          <b class="info text-info">
            {t('after', { seconds: Math.round(waited / 1000) })}
          </b>
        {/if}
        {#if error !== null}<small>{error}</small>{/if}
      </p>
    </li>
  {/each}
  {#if lines.length > shown.length}
    <li class="run">
      {t('moreRequests', { count: lines.length - shown.length })}
    </li>
  {/if}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.25em;
  }
  li {
    display: flex;
    gap: 0.4em;
  }
  li :global(svg) {
    margin-top: 0.08em;
  }
  .run {
    display: block;
    color: var(--ink-soft);
  }
  .fail {
    color: var(--fail);
  }
  small {
    display: block;
    color: var(--ink-faint);
    font-size: 1em;
  }
  p {
    min-width: 0;
  }
</style>
