<script lang="ts">
  import type { Snippet } from 'svelte';
  import { LIVE_CLASS_MINUTES } from '../../../../shared/lessons/courses.ts';
  import Button from '../../ui/Button.svelte';
  import { serverPath } from '../../ui/server-path.ts';
  import CourseCard from './CourseCard.svelte';
  import { liveClassLink } from './links.ts';
  import { lessonsWords as t } from './words.ts';

  type Props = {
    readonly hasLinks: boolean;
    /** Null where no class can be opened. */
    readonly onteach: (() => void) | null;
    /** Progress or a refusal. */
    readonly children: Snippet;
  };
  let { hasLinks, onteach, children }: Props = $props();

  /** What each side paints. */
  const SHAPES = [
    { group: 'a', rows: ['  #  ', ' ### ', '#####', ' # # ', ' # # '] },
    { group: 'b', rows: [' # # ', '#####', '#####', ' ### ', '  #  '] },
  ];
  const { title, details, concepts, guide } = t.liveClass;
</script>

<CourseCard {title} details={details(LIVE_CLASS_MINUTES)} {concepts}>
  {#snippet picture()}
    <div class="sketch" aria-hidden="true">
      {#each SHAPES as { group, rows }, index (group)}
        {#if index > 0}<svg viewBox="0 0 20 60"><path d="M13 2L6 16L14 30L6 44L12 58" /></svg>{/if}
        <div class="cells" data-group={group}>
          {#each rows.join('').split('') as cell, place (place)}<i class={{ painted: cell === '#' }}
            ></i>{/each}
        </div>
      {/each}
    </div>
  {/snippet}
  {#if onteach !== null}
    <Button size="s" aria-label={t.action(title, t.teach)} onclick={onteach}>{t.teach}</Button>
  {/if}
  {#if hasLinks}
    <Button size="s" href={liveClassLink()} aria-label={t.action(title, t.tryAlone)}>{t.tryAlone}</Button>
  {/if}
  <a href={serverPath('/manual/teaching/live-class.html')} target={hasLinks ? undefined : '_blank'}>{guide}</a
  >
  {@render children()}
</CourseCard>

<style>
  .sketch {
    display: flex;
    align-items: center;
    justify-content: center;
    height: 7rem;
    background: var(--sunken);
  }
  .cells {
    display: grid;
    grid-template: repeat(5, 13px) / repeat(5, 13px);
    gap: 2px;
    padding: 6px;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--surface);
  }
  .painted {
    background: var(--group);
  }
  [data-group='a'] .painted {
    border-radius: 50%;
  }
  svg {
    width: 28px;
    height: 84px;
    fill: none;
    stroke: var(--fail);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
