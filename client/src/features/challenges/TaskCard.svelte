<script lang="ts">
  import type { Task } from '#shared/challenges/tasks.ts';
  import Button from '../../ui/Button.svelte';
  import { serverPath } from '../../ui/server-path.ts';
  import { challengeWords as words } from './words.ts';

  /** A challenge's task, the API, and hints on request. */
  let { task, hintsShown = $bindable() }: { readonly task: Task; hintsShown: number } = $props();
</script>

{#snippet marked(text: string)}
  {#each text.split('`') as part, i (i)}{#if i % 2 === 1}<code translate="no">{part}</code
      >{:else}{part}{/if}{/each}
{/snippet}

<div class="task v-stack contained">
  {#each task.text as paragraph, i (i)}<p>{@render marked(paragraph)}</p>{/each}
  <details>
    <summary>{words.api.title}</summary>
    <dl>
      {#each words.api.entries as [name, meaning] (name)}
        <dt><code translate="no">{name}</code></dt>
        <dd class="text-s text-soft">{meaning}</dd>
      {/each}
    </dl>
    <a href={serverPath('/manual/reference/challenges.html')} target="_blank">{words.api.more}</a>
  </details>
  <ol class="v-stack contained" aria-label={words.hints} aria-live="polite">
    {#each task.hints.slice(0, hintsShown) as hint, i (i)}<li class="callout tint-info">
        {@render marked(hint)}
      </li>{/each}
  </ol>
  {#if hintsShown < task.hints.length}
    <div>
      <Button size="s" onclick={() => hintsShown++}
        >{words.showHint(hintsShown + 1, task.hints.length)}</Button
      >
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
