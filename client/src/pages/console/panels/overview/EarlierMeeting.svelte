<script lang="ts">
  import { untrack } from 'svelte';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Entry } from '#shared/sequence/entries.ts';
  import { currentLanguage } from '#shared/text/catalogue.ts';
  import { entryTitle } from '#client/src/features/sequence/entry-title.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from './messages.ts';
  import { END_KEY, type OverviewState } from './overview-state.svelte.ts';
  import TileGrid from './TileGrid.svelte';
  import { shownTilesOf } from './tiles.ts';

  /** A meeting that has ended. It is folded unless the wall shows something of it. */
  type Props = {
    readonly overview: OverviewState;
    readonly number: number;
    readonly meeting: readonly Entry[];
  };
  const { overview, number, meeting }: Props = $props();

  const { sequence, plan } = $derived(overview.classroom);
  const began = $derived(plan.time.toLocal(meeting[0]?.at ?? 0));
  const label = $derived(
    t('meeting', { number, date: began.toLocaleDateString(currentLanguage(), { dateStyle: 'medium' }) }),
  );
  const parts = $derived(meeting.filter(({ kind }) => kind !== 'question').map(entryTitle));
  let isOpen = $state(untrack(() => meeting.some(({ id }) => id === sequence.lookingAt?.entry)));
  const Chevron = $derived(isOpen ? ChevronDown : ChevronRight);
  const tiles = $derived(shownTilesOf(meeting, { entries: sequence.entries, rows: plan.standing.rows }));

  /** Tab leads into a meeting that was just unfolded, and must not stop at a tile that is gone. */
  function toggle(): void {
    isOpen = !isOpen;
    overview.tabStop = (isOpen ? tiles[0]?.key : undefined) ?? END_KEY;
    overview.menu = null;
  }
</script>

<h3>
  <button type="button" class="h-stack text-s" aria-expanded={isOpen} onclick={toggle}>
    <Chevron size={18} aria-hidden="true" />
    <b>{label}</b>
    <span class="truncate text-soft"><LessonText text={[...new Set(parts)].join(' · ')} inline /></span>
  </button>
</h3>
{#if isOpen}<TileGrid {overview} {label} {tiles} />{/if}

<style>
  button {
    width: 100%;
    min-height: var(--target);
    padding: 0;
    border: 0;
    border-bottom: 1px solid var(--line);
    background: transparent;
    color: var(--ink);
    font-weight: 400;
    text-align: start;
    cursor: pointer;
  }
  button:hover b {
    color: var(--accent);
  }
  b,
  button > :global(svg) {
    flex: none;
  }
</style>
