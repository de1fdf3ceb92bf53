<script lang="ts">
  import { onMount } from 'svelte';
  import { meetingsOf } from '#shared/sequence/navigation.ts';
  import { clickerMoveOf } from '#client/src/features/slides/clicker.ts';
  import { finishMove } from '../plan/onward-move.ts';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { t as planText } from '../plan/messages.ts';
  import PlanClock from '../plan/PlanClock.svelte';
  import EarlierMeeting from './EarlierMeeting.svelte';
  import { t } from './messages.ts';
  import { END_KEY, OverviewState } from './overview-state.svelte.ts';
  import OverviewFooter from './OverviewFooter.svelte';
  import { ignoreSecondClick } from './second-click.ts';
  import { TileKeys } from './tile-keys.ts';
  import { blankWall, endMovesOf } from './moves.ts';
  import TileFrame from './TileFrame.svelte';
  import TileGrid from './TileGrid.svelte';
  import TileMenu from './TileMenu.svelte';
  import { currentTilesOf } from './tiles.ts';
  import TileText from './TileText.svelte';

  /** The whole meeting on one page. The class may see it, so it shows no answers. */
  const { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const id = $props.id();
  const keys = new TileKeys();
  const overview = $derived(new OverviewState(classroom));
  const { plan, sequence, slides } = $derived(classroom);
  const { teachingPlan, rows } = $derived(plan.standing);
  const earlierMeetings = $derived(meetingsOf(sequence.entries).slice(0, -1));
  const tiles = $derived(currentTilesOf({ entries: sequence.entries, rows }));
  const endLabel = $derived(finishMove(classroom).label);
  const isEndShown = $derived(sequence.entryAt(sequence.lookingAt ?? sequence.present)?.kind === 'ending');
  let dialog: HTMLDialogElement;

  onMount(() => {
    const opener = document.activeElement;
    dialog.showModal();
    const first =
      dialog.querySelector<HTMLElement>('[data-tile][aria-current]') ??
      dialog.querySelector<HTMLElement>('[data-tile]');
    first?.scrollIntoView({ block: 'center' });
    first?.focus({ preventScroll: true });
    // A dialog that is removed, instead of closed, does not give the focus back.
    return () => opener instanceof HTMLElement && opener.focus();
  });

  // Thumbnails share one worker with the wall's page, so they wait for that.
  $effect(() => {
    if (!slides.supplier.isDrawingForWall) overview.drawsThumbnails = true;
  });

  function close(): void {
    classroom.setOverlay('overview', false);
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const move = clickerMoveOf(event);
    if (event.key === 'Escape' && overview.menu !== null) {
      event.preventDefault();
      overview.closeMenu();
    } else if (move === 'overview') {
      event.preventDefault();
      if (!event.repeat) close();
    } else if (move === 'blank') {
      event.preventDefault();
      if (!event.repeat) void blankWall(classroom);
    } else if (overview.menu === null) {
      keys.press(event, dialog);
    }
  }

  /** A press beside an open menu only closes it, because a press on a tile could change the wall. */
  function onclickcapture(event: MouseEvent): void {
    ignoreSecondClick(event);
    const { target } = event;
    if (overview.menu === null || !(target instanceof Element)) return;
    if (target.closest('[data-menu], [aria-expanded], footer') !== null) return;
    event.stopPropagation();
    overview.closeMenu();
  }
</script>

<dialog bind:this={dialog} aria-labelledby="{id}-title" onclose={close} {onkeydown} {onclickcapture}>
  <header class="h-stack h-wrap text-s">
    <h2 class="text-m" id="{id}-title">{planText('overview')}</h2>
    {#if teachingPlan !== null && !classroom.isPresenting}<PlanClock {plan} {teachingPlan} />{/if}
    {#if sequence.entries.length > 0}<p class="hint text-soft">{t('hint')}</p>{/if}
  </header>
  <div class="meetings">
    {#each earlierMeetings as meeting, index (meeting[0]?.id)}
      <EarlierMeeting {overview} {meeting} number={index + 1} />
    {/each}
    {#if earlierMeetings.length > 0}<h3 class="text-s">{t('today')}</h3>{/if}
    <TileGrid {overview} {tiles} label={t('today')}>
      <TileFrame
        {overview}
        key={END_KEY}
        label="{t('end')}: {endLabel}"
        look="to-come"
        place={isEndShown ? 'on-wall' : null}
      >
        <TileText kind={t('end')} title={endLabel} />
        {#snippet menu()}<TileMenu {overview} title={t('end')} moves={endMovesOf(classroom)} />{/snippet}
      </TileFrame>
    </TileGrid>
  </div>
  <OverviewFooter {classroom} />
</dialog>

<style>
  dialog {
    --gutter: var(--space-5);
    width: 100%;
    max-width: none;
    height: 100%;
    max-height: none;
    margin: 0;
    padding: 0;
    border: 0;
    background: var(--surface);
    color: var(--ink);
  }
  dialog[open] {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
  }
  header {
    align-items: baseline;
    gap: 0 var(--space-4);
    padding: var(--space-3) var(--gutter);
    border-bottom: 1px solid var(--line);
  }
  .hint {
    margin-inline-start: auto;
  }
  .meetings {
    padding: var(--space-2) var(--gutter);
    overflow: hidden auto;
    scrollbar-gutter: stable;
  }
  h3 {
    margin-top: var(--space-3);
  }
  @media (max-width: 75rem) {
    dialog {
      --gutter: var(--space-3);
    }
  }
</style>
