<script lang="ts">
  import Cable from '@lucide/svelte/icons/cable';
  import Scissors from '@lucide/svelte/icons/scissors';
  import { onMount, untrack } from 'svelte';
  import { prefersStillness } from '#client/src/ui/stillness.ts';
  import { provideLinkControls } from '#client/src/diagrams/map/controls.ts';
  import PictureStage from '#client/src/diagrams/picture/PictureStage.svelte';
  import { headlineText } from '#client/src/features/boards/canvas/headline-text.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { DemoCluster, PICTURE } from './demo-cluster.ts';
  import { t } from './messages.ts';

  /** Two groups paint during a partition, and the visitor heals it. */
  const TICK_MS = 150;

  let seed = 1;
  let cluster = $state.raw(new DemoCluster(seed));
  let view = $state.raw(untrack(() => cluster.view));
  let timer: ReturnType<typeof setInterval> | undefined;

  const headline = $derived(
    view.headline === null
      ? t(view.isHealed ? 'demo.healing' : 'demo.painting')
      : headlineText(view.headline).text,
  );

  provideLinkControls(() => (view.isHealed ? undefined : { tool: 'cut', ontap: proceed }));

  function play(): void {
    clearInterval(timer);
    timer = setInterval(tick, TICK_MS);
    tick();
  }

  function tick(): void {
    do cluster.advance(TICK_MS);
    while (prefersStillness() && cluster.isBusy);
    view = cluster.view;
    if (view.headline !== null) clearInterval(timer);
  }

  function proceed(): void {
    if (view.isHealed) cluster = new DemoCluster(++seed);
    else cluster.heal();
    play();
  }

  function press({ detail: clicks }: MouseEvent): void {
    // A double click would clear the result before anybody has seen it.
    if (clicks <= 1) proceed();
  }

  onMount(() => {
    play();
    return () => clearInterval(timer);
  });
</script>

<div class="demo v-stack">
  <p class="headline" aria-live="polite">{headline}</p>
  <div class="pictures">
    {#key cluster}
      <PictureStage
        simulation={view.simulation}
        revision={view}
        feed={cluster.feed}
        picture={PICTURE}
        isRevealed={view.isRevealed}
      />
    {/key}
  </div>
  <div class="caption h-stack">
    <p class="text-s text-soft">{t('demo.bots')}</p>
    <Button onclick={press}>
      {#snippet icon()}
        {#if view.isHealed}<Scissors size={20} />{:else}<Cable size={20} />{/if}
      {/snippet}
      {t(view.isHealed ? 'demo.again' : 'demo.heal')}
    </Button>
  </div>
</div>

<style>
  .demo {
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
  }
  .headline {
    font-size: var(--text-l);
    font-weight: 750;
    line-height: 1.25;
    letter-spacing: -0.015em;
  }
  .pictures {
    font-size: clamp(11px, 2cqw, 14px);
  }
  .caption p {
    flex: 1;
  }
  @container (max-width: 30rem) {
    /* Two lines, so that the picture keeps its size. */
    .headline {
      min-height: 2lh;
      font-size: var(--text-m);
    }
    .caption > :global(.button) {
      font-size: var(--text-s);
    }
  }
</style>
