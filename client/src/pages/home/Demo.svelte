<script lang="ts">
  import Cable from '@lucide/svelte/icons/cable';
  import Scissors from '@lucide/svelte/icons/scissors';
  import { onMount } from 'svelte';
  import { prefersStillness } from '../../ui/stillness.ts';
  import PictureStage from '../../diagrams/stage/picture/PictureStage.svelte';
  import { headlineText } from '../../features/boards/canvas/headline-text.ts';
  import Button from '../../ui/Button.svelte';
  import { DemoCluster, PICTURE } from './demo-cluster.ts';
  import { demoWords as t } from './words.ts';

  /** Two groups paint during a partition, and the visitor heals it. */
  const TICK_MS = 150;

  let seed = 1;
  let cluster = new DemoCluster(seed);
  let view = $state.raw(cluster.view);
  let timer: ReturnType<typeof setInterval> | undefined;

  const headline = $derived(view.headline && headlineText(view.headline));
  const { text, detail } = $derived(headline ?? (view.isHealed ? t.healing : t.painting));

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

  function press({ detail: clicks }: MouseEvent): void {
    // A double click would clear the result before anybody has seen it.
    if (clicks > 1) return;
    if (view.isHealed) cluster = new DemoCluster(++seed);
    else cluster.heal();
    play();
  }

  onMount(() => {
    play();
    return () => clearInterval(timer);
  });
</script>

<div class="demo v-stack gap-3">
  <p aria-live="polite" class={headline?.tone}><b>{text}</b> {detail}</p>
  <div class="pictures">
    <div>
      <PictureStage
        simulation={view.simulation}
        revision={view}
        picture={PICTURE}
        isRevealed={view.isRevealed}
      />
    </div>
  </div>
  <Button onclick={press}>
    {#snippet icon()}{#if view.isHealed}<Scissors size={22} />{:else}<Cable size={22} />{/if}{/snippet}
    {view.isHealed ? t.cut : t.heal}
  </Button>
</div>

<style>
  .demo {
    grid-template: auto 1fr auto / minmax(0, 1fr);
    height: 100%;
  }
  .pictures {
    container-type: inline-size;
  }
  .pictures div {
    height: 20em;
    font-size: min(13px, 3.4cqw);
  }
  p {
    /* The longest caption fits, so that the page below does not move. */
    min-height: 4.6em;
    font-size: var(--text-s);
  }
  b {
    display: block;
    font-size: var(--text-m);
  }
  .fail b {
    color: var(--fail);
  }
  @media (max-width: 24rem) {
    p {
      min-height: 6.2em;
    }
  }
</style>
