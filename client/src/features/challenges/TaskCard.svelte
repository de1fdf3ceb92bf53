<script lang="ts">
  import type { ChallengeId } from '#shared/challenges/rules.ts';
  import { TASKS } from '#shared/challenges/tasks.ts';
  import { soloLink } from '../lesson-picker/links.ts';
  import { partTitle } from '../lesson-picker/part-title.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { serverPath } from '#client/src/ui/server-path.ts';
  import { t } from './messages.ts';
  import { PREPARING_LESSONS } from './preparing-lessons.ts';

  /** A challenge's task, the API, and hints on request. */
  let { challenge, hintsShown = $bindable() }: { readonly challenge: ChallengeId; hintsShown: number } =
    $props();

  const task = $derived(TASKS[challenge]);
  const lesson = $derived(PREPARING_LESSONS[challenge]);

  const API = [
    ['node.id, node.peers, node.all', 'names'],
    ['node.on(type, handler)', 'on'],
    ['node.send(to, body)', 'send'],
    ['node.ask(to, body, ms = 1000)', 'ask'],
    ['throw { code, text }', 'throw'],
    ['node.show(table)', 'show'],
    ['setTimeout, setInterval, Date.now', 'time'],
    ['console.error(…)', 'notes'],
  ] as const;
</script>

{#snippet marked(text: string)}
  {#each text.split('`') as part, i (i)}
    {#if i % 2 === 1}
      <code translate="no">
        {part}
      </code>
    {:else}
      {part}
    {/if}
  {/each}
{/snippet}

<div class="task v-stack contained">
  {#each task.text as paragraph, i (i)}<p>{@render marked(paragraph)}</p>{/each}
  <p>
    {t('lessonFirst')}
    <a href={soloLink(lesson)} target="_blank">{partTitle(lesson)}</a>
  </p>
  <details>
    <summary>{t('api.title')}</summary>
    <dl>
      {#each API as [name, key] (key)}
        <dt><code translate="no">{name}</code></dt>
        <dd class="text-s text-soft">{t(`api.${key}`)}</dd>
      {/each}
    </dl>
    <a href={serverPath('/manual/reference/challenges.html')} target="_blank">{t('api.more')}</a>
  </details>
  <ol class="v-stack contained" aria-label={t('hints')} aria-live="polite">
    {#each task.hints.slice(0, hintsShown) as hint, i (i)}
      <li class="callout tint-info">
        {@render marked(hint)}
      </li>
    {/each}
  </ol>
  {#if hintsShown < task.hints.length}
    <div>
      <Button size="s" onclick={() => hintsShown++}>
        {t('showHint', { number: hintsShown + 1, count: task.hints.length })}
      </Button>
    </div>
  {/if}
</div>

<style>
  code {
    padding: 0 0.2em;
    border-radius: var(--radius-s);
    background: var(--sunken);
    white-space: nowrap;
  }
  summary {
    padding-block: var(--space-1);
    font-weight: 600;
  }
  dt code {
    white-space: normal;
  }
  dd {
    margin-bottom: var(--space-2);
  }
</style>
