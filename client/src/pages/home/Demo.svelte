<script lang="ts">
  import Cable from '@lucide/svelte/icons/cable';
  import Scissors from '@lucide/svelte/icons/scissors';
  import { onMount } from 'svelte';
  import { arrangePictures } from '../../diagrams/canvas/picture-layout.ts';
  import SidePictures from '../../diagrams/canvas/SidePictures.svelte';
  import { prefersStillness } from '../../diagrams/stage/motion/stepper.svelte.ts';
  import { headlineText } from '../../features/boards/canvas/headline-text.ts';
  import Button from '../../ui/Button.svelte';
  import { DemoCluster, PICTURE } from './demo-cluster.ts';
  import { demoWords as t } from './words.ts';

  /** A partition tears the picture in two, and the visitor heals it. */
  const TICK_MS = 150;
  const FONT_PX = 13;
  /** In em: the largest picture, and the room for the totals under it. */
  const [PICTURE_MAX, TOTALS_HEIGHT] = [15, 5.2];

  let seed = 1;
  let cluster = new DemoCluster(seed);
  let view = $state.raw(cluster.view);
  let timer: ReturnType<typeof setInterval> | undefined;
  let clientWidth = $state(0);

  const width = $derived(clientWidth / FONT_PX);
  const height = $derived(Math.min(PICTURE_MAX, width / 2) + TOTALS_HEIGHT);
  const { pictures } = $derived(view);
  const layout = $derived(
    arrangePictures({
      width,
      height,
      panels: pictures.panels.length,
      isWhole: pictures.state === 'whole',
      hasTotals: true,
      isOneWay: false,
    }),
  );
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
  <div class="pictures" bind:clientWidth style:font-size="{FONT_PX}px" style:height="{height}em">
    {#if width > 0}<SidePictures {pictures} picture={PICTURE} {layout} />{/if}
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
    --glide: var(--gentle);
    position: relative;
    line-height: 1.2;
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
