<script lang="ts">
  import { untrack } from 'svelte';
  import type { PhoneFigure } from '../../../../../shared/teaching/slide.ts';
  import { t as common } from '../../../text/messages.ts';
  import { wallFigure } from '../node/cards.ts';
  import { screenWords as t } from './screen-words.ts';

  /** Loads the drawing code, and labels the figure as the wall's. A slide's figure never changes. */
  type Props = { readonly figure: PhoneFigure; readonly onrest?: () => void };
  const { figure: latest, onrest = () => undefined }: Props = $props();

  // Each update brings a new copy of it, which would start its motion again.
  const figure = untrack(() => latest);
  const loading = wallFigure();
  loading.catch(() => onrest());
</script>

<figure class="v-stack contained gap-1">
  <figcaption class="text-xs text-soft text-strong" dir="auto">
    {t.onWall(figure.kind === 'scene' ? figure.run : null)}
  </figcaption>
  {#await loading}
    <p class="text-soft">{common('loading')}</p>
  {:then { default: WallFigure }}
    <WallFigure {figure} {onrest} />
  {:catch}
    <p class="text-soft">{common('loadFailed')}</p>
  {/await}
</figure>
