<script lang="ts">
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import { LIVE_ROUNDS, type LiveRound } from '#shared/lessons/courses.ts';
  import ClusterForm from '../../features/cluster-setup/ClusterForm.svelte';
  import type { SetupDraft } from '../../features/cluster-setup/draft.svelte.ts';
  import ReadySetups from '../../features/round/ReadySetups.svelte';
  import { t as setupText } from '../../features/cluster-setup/messages.ts';
  import { liveClassLink, teachFragment } from '../../features/lesson-picker/links.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { openFreePlay, openLiveRound, openRound } from './open-free-play.ts';
  import { home as t } from './words.ts';

  /** The start page's main action, with a way to open a later round or any other system instead. */
  const [liveClass] = LIVE_ROUNDS;
  let isChoosing = $state(false);
  let isOpening = $state(false);
  let failure = $state<string | null>(null);

  async function start(round: LiveRound): Promise<void> {
    if (isOpening) return;
    isOpening = true;
    failure = null;
    failure = await openLiveRound(round);
    isOpening = false;
  }

  const linked = LIVE_ROUNDS.find((round) => teachFragment(round) === location.hash);
  // The fragment goes first, so that Back does not open a second classroom.
  if (linked !== undefined) {
    history.replaceState(history.state, '', location.pathname + location.search);
    void start(linked);
  }

  async function openDraft({ forms: [form], overflow, system }: SetupDraft): Promise<string | null> {
    return form === undefined ? null : openFreePlay({ ...form, overflow }, system?.title ?? '');
  }
</script>

<div class="buttons h-stack h-wrap">
  <Button tone="primary" size="l" aria-disabled={isOpening} onclick={() => void start(liveClass)}>
    {#snippet icon()}<ArrowRight size={22} aria-hidden="true" />{/snippet}
    {t.start}
  </Button>
  <Button size="l" href={liveClassLink()}>{t.playAlone}</Button>
</div>
<div class="facts text-s text-soft">
  <span>{t.startText(liveClass.minutes, liveClass.minutesAlone)}</span>
  <Button tone="quiet" aria-haspopup="dialog" onclick={() => (isChoosing = true)}>{t.free}</Button>
</div>
{#if failure !== null}<p class="text-fail text-strong break-anywhere" role="alert">{failure}</p>{/if}

<Dialog wide title={t.open} bind:open={isChoosing}>
  <h3>{t.rounds}</h3>
  <ReadySetups onstart={openRound} />
  <h3>{t.custom}</h3>
  <ClusterForm submit={[setupText('submit'), setupText('opening')]} onsubmit={openDraft} />
</Dialog>

<style>
  .buttons > :global(.button) {
    flex-grow: 1;
  }
  .facts {
    display: flex;
    align-items: center;
    justify-content: space-between;
    margin-block: calc(-1 * var(--space-2));
  }
  /* Keeps the room code on a phone's first screen. */
  @media (max-width: 40rem) {
    .facts span,
    .buttons :global(svg) {
      display: none;
    }
    .buttons > :global(.button.l) {
      padding-inline: var(--space-2);
      font-size: var(--text-m);
    }
  }
  .facts > :global(.button.quiet.quiet) {
    flex: none;
    padding: 0 var(--space-2);
    color: var(--accent);
    font-size: var(--text-s);
    text-decoration: underline;
    text-underline-offset: 0.18em;
  }
</style>
