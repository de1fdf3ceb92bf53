<script lang="ts">
  import { t } from '#client/src/features/story/messages.ts';
  import { markLessonText } from '#client/src/ui/lesson-text.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { Playback } from '../playback/playback.svelte.ts';

  /** The chapters in a row, or in the browser's own list where there is no room. */
  const { playback, isCompact }: { readonly playback: Playback; readonly isCompact: boolean } = $props();

  let row = $state<HTMLElement>();

  const { chapters, chapter } = $derived(playback);

  /** A class may repeat a lesson or a comparison, so equal names are numbered. */
  const labels = $derived(
    chapters
      .map(({ title, shortTitle }) => (isCompact ? title : shortTitle))
      .map((name, index, names) => {
        const earlier = names.slice(0, index).filter((other) => other === name).length;
        return earlier === 0 ? name : `${name} (${earlier + 1})`;
      }),
  );

  $effect(() => {
    const button = row?.children[chapters.indexOf(chapter)];
    if (row !== undefined && button instanceof HTMLElement)
      row.scrollLeft = button.offsetLeft + (button.offsetWidth - row.clientWidth) / 2;
  });
</script>

{#if isCompact}
  <select
    aria-label={t('chapters')}
    value={chapter.id}
    onchange={({ currentTarget }) => playback.openChapter(currentTarget.value)}
  >
    {#each chapters as { id, textScope }, i (id)}
      {const marked = $derived(markLessonText(labels[i] ?? '', textScope))}
      <option value={id} lang={marked?.lang} dir={marked?.dir}>{labels[i]}</option>
    {/each}
  </select>
{:else}
  <nav aria-label={t('chapters')} bind:this={row}>
    {#each chapters as { id, title, textScope }, i (id)}
      <button
        type="button"
        class="truncate"
        {title}
        aria-current={id === chapter.id ? 'step' : undefined}
        onclick={() => playback.openChapter(id)}
      >
        <LessonText text={labels[i] ?? ''} scope={textScope} />
      </button>
    {/each}
  </nav>
{/if}

<style>
  select {
    width: 100%;
    min-width: 0;
    min-height: var(--target);
    border-radius: var(--radius-m);
    font-size: var(--text-s);
    text-overflow: ellipsis;
  }
  nav {
    position: relative;
    display: flex;
    gap: var(--space-1);
    margin-inline: 7px;
    padding: 3px;
    overflow-x: auto;
    scrollbar-width: thin;
  }
  button {
    flex: 1 0 auto;
    max-width: 11rem;
    min-height: 2rem;
    padding: 0 var(--space-2);
    border: 0;
    border-radius: var(--radius-s);
    outline-offset: 0;
    background: var(--ground);
    color: var(--ink-soft);
    font-size: var(--text-xs);
    font-weight: 600;
  }
  button:hover {
    background: var(--sunken);
  }
  [aria-current],
  [aria-current]:hover {
    border: 1px solid transparent;
    background: var(--accent-tint);
    color: var(--accent);
    font-weight: 750;
  }
</style>
