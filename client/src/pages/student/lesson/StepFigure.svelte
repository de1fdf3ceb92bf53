<script lang="ts">
  import { untrack } from 'svelte';
  import type { PhoneFigure } from '#shared/teaching/slide.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { wallFigure } from '../node/cards.ts';
  import { t } from './messages.ts';

  /** Loads the drawing code, and labels the figure as the wall's. A slide's figure never changes. */
  type Props = {
    readonly figure: PhoneFigure;
    /** The student's node. */
    readonly node: string;
    /** It belongs to a vote, so it is still and marks the student's node. */
    readonly isPremise?: boolean;
    readonly onrest?: () => void;
  };
  const { figure: latest, node, isPremise = false, onrest = () => undefined }: Props = $props();

  // Each update brings a new copy of it, which would start its motion again.
  const figure = untrack(() => latest);
  const loading = wallFigure();
  loading.catch(() => onrest());
</script>

<figure class={['v-stack contained gap-1', { premise: isPremise }]}>
  <figcaption class="text-xs text-soft text-strong">
    <LessonText
      text={
        figure.kind === 'scene' && figure.run !== null ? t('runOnWall', { run: figure.run }) : t('onWall')
      }
    />
  </figcaption>
  {#await loading}
    <p class="text-soft">{common('loading')}</p>
  {:then { default: WallFigure }}
    <WallFigure {figure} {node} {isPremise} {onrest} />
  {:catch}
    <p class="text-soft">{common('loadFailed')}</p>
  {/await}
</figure>

<style>
  .premise {
    grid-template-rows: auto minmax(0, 1fr);
    min-height: clamp(14rem, 100vh - 30rem, 24rem);
    margin-inline: calc(-1 * var(--space-2));
    font-size: var(--text-s);
    overflow-wrap: normal;
  }
  .premise figcaption {
    padding-inline: var(--space-2);
  }
</style>
