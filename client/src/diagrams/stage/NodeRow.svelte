<script lang="ts">
  import Database from '@lucide/svelte/icons/database';
  import User from '@lucide/svelte/icons/user';
  import type { SceneValue } from '#shared/scene/model.ts';
  import { widthOf } from '#shared/text/width.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import ValueChip from './parts/ValueChip.svelte';

  /** A small, still picture of nodes. The text beside it says the same, so screen readers skip it. */
  type Node = {
    readonly label: string;
    /** Without one, the node shows an icon. */
    readonly value?: Omit<SceneValue, 'tag'> | undefined;
    readonly isClient?: boolean;
    readonly isSilent?: boolean;
    /** The player's node, which alone has the blue ring. */
    readonly isOwn?: boolean;
    /** Singles the node out, with this word. */
    readonly tag?: string | undefined;
  };
  const { nodes }: { readonly nodes: readonly Node[] } = $props();

  /** In em. A name wraps between its words, and even two nodes are drawn no larger than four. */
  const SIZE = { column: 4.8, letter: 0.6, padding: 2, row: 20 };

  const width = $derived.by(() => {
    const longestWords = nodes.map(({ label }) => Math.max(...label.split(' ').map(widthOf)));
    const columns = longestWords.map((letters) =>
      Math.max(SIZE.column, SIZE.letter * letters + SIZE.padding),
    );
    return Math.max(
      SIZE.row,
      columns.reduce((sum, column) => sum + column, 0),
    );
  });
  const hasTags = $derived(nodes.some(({ tag }) => tag !== undefined));
</script>

<div class="nodes" aria-hidden="true" style:--width={width}>
  {#each nodes as { label, value, isClient, isSilent, isOwn, tag }, i (i)}
    <div class={['node', { tagged: tag, own: isOwn, silent: isSilent }]}>
      {#if hasTags}<small>{tag}</small>{/if}
      <b class="centered"><LessonText text={label} inline /></b>
      {#if value !== undefined}
        <ValueChip {value} />
      {:else if isClient}
        <User size="1.7em" />
      {:else}
        <Database size="1.7em" />
      {/if}
    </div>
  {/each}
</div>

<style>
  .nodes {
    display: flex;
    align-items: center;
    justify-content: space-evenly;
    padding: var(--space-3) var(--space-1);
    container-type: inline-size;
    border-radius: var(--radius-l);
    background: var(--sunken);
  }
  .node {
    display: grid;
    justify-items: center;
    gap: 0.4em;
    color: var(--ink-faint);
    font-size: min(2rem, 100cqw / var(--width));
    line-height: 1.1;
    text-align: center;
    overflow-wrap: normal;
    word-break: keep-all;
  }
  b {
    width: min-content;
    min-width: 2.7em;
    min-height: 2.7em;
    padding-inline: 0.4em;
    border: 0.1em solid var(--ink-soft);
    border-radius: 1.35em;
    background: var(--surface);
    color: var(--ink);
  }
  .tagged:not(.own, .silent) b {
    border-color: var(--ink);
    background: var(--ink);
    color: var(--on-ink);
  }
  .own b {
    border-color: var(--accent);
    box-shadow: 0 0 0 0.13em var(--accent);
  }
  small {
    height: 1.1em;
    color: var(--ink);
    font-size: 0.9em;
    font-weight: 700;
    white-space: nowrap;
    /* A long word must not widen its column, or the nodes would move. */
    display: flex;
    justify-content: center;
    width: 0;
  }
  .own small {
    color: var(--accent);
  }
  .silent b {
    border: 0.1em dashed var(--fail);
    box-shadow: none;
  }
  .silent small {
    color: var(--fail);
  }
</style>
