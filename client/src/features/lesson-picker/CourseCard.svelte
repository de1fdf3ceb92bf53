<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '#client/src/ui/Icon.svelte';
  import { check } from '#client/src/ui/icons.ts';
  import { conceptName, type Concept } from './concepts/concepts.ts';
  import { t } from './messages.ts';

  /** One part of a course: a lesson, a live round or the revision page. */
  type Props = {
    readonly title: string;
    /** If it may differ from the page's. */
    readonly titleLanguage?: string | undefined;
    /** Its place under the heading above it, or null where that has no order. */
    readonly position?: number | null;
    readonly details: string;
    /** About its translations. */
    readonly note?: string | null;
    readonly concepts: readonly Concept[];
    readonly picture: Snippet;
    /** This browser has played it to its end. */
    readonly isFinished?: boolean;
    /** Its buttons and links. */
    readonly children: Snippet;
  };
  let {
    title,
    titleLanguage,
    position = null,
    details,
    note = null,
    concepts,
    picture,
    isFinished = false,
    children,
  }: Props = $props();
</script>

<li>
  {@render picture()}
  <div class="text v-stack gap-1">
    <p class="title">
      {#if position !== null}<span class="text-faint">{position}</span>{/if}
      <span lang={titleLanguage}>{title}</span>
    </p>
    {#if isFinished}
      <p class="finished h-stack gap-1 tint-ok text-ok text-xs">
        <Icon path={check} size={14} />{t('finished')}
      </p>
    {/if}
    <p class="text-s text-soft">{details}</p>
    {#if note !== null}<p class="text-xs text-soft">{note}</p>{/if}
    {#if concepts.length > 0}
      <p class="concepts h-wrap gap-1">
        <span class="unseen">{t('concepts')}:</span>
        {#each concepts as concept (concept)}
          <span class="concept tint-accent text-xs">
            {conceptName(concept)}
          </span>
        {/each}
      </p>
    {/if}
  </div>
  <div class="actions h-wrap gap-1">{@render children()}</div>
</li>

<style>
  li {
    position: relative;
    display: grid;
    grid-template: auto 1fr auto / minmax(0, 1fr);
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  .text {
    align-content: start;
    padding: var(--space-3) var(--space-3) 0;
  }
  .title {
    font-size: var(--text-m);
    font-weight: 700;
    line-height: 1.25;
  }
  .finished {
    position: absolute;
    inset: var(--space-2) var(--space-2) auto auto;
    padding: 2px var(--space-2);
    border: 1px solid;
    border-radius: var(--radius-pill);
    font-weight: 650;
  }
  .concepts,
  .actions {
    position: relative;
  }
  .concept {
    padding: 1px var(--space-2);
    border-radius: var(--radius-pill);
  }
  .actions {
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-3);
  }
  .actions :global(a:not(.button)) {
    display: inline-flex;
    align-items: center;
    min-height: 2.25rem;
    font-size: var(--text-s);
    font-weight: 600;
  }
  @media (pointer: coarse) {
    .actions :global(:is(a, .button.s)) {
      min-height: var(--target);
    }
  }
</style>
