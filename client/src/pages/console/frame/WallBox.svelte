<script lang="ts">
  import type { Snippet } from 'svelte';
  import { provideWallPreview } from '#client/src/features/frame/preview.ts';
  import { t } from './messages.ts';

  /** The wall's picture in the projector's proportions, as large as the lines below it allow. */
  type Props = {
    readonly isLookingBack: boolean;
    readonly hasBar?: boolean;
    readonly children: Snippet;
    readonly below: Snippet;
  };
  const { isLookingBack, hasBar = false, children, below }: Props = $props();

  provideWallPreview();
</script>

<div class="room">
  <div class={['stage', { hasBar }]}>
    <section class={{ isLookingBack }} aria-label={t('wall')}>{@render children()}</section>
    {@render below()}
  </div>
</div>

<style>
  .room {
    container-type: size;
  }
  .stage {
    --below: 4.5rem;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    width: min(100cqw, (100cqh - var(--below)) * 16 / 9);
    margin-inline: auto;
  }
  .hasBar {
    --below: 5.75rem;
  }
  section {
    position: relative;
    aspect-ratio: 16 / 9;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--ground);
    container-type: size;
  }
  .isLookingBack {
    border-color: var(--info);
    box-shadow: 0 0 0 2px var(--info);
  }
  @media (max-width: 64rem) and (orientation: portrait) {
    .room {
      container-type: normal;
    }
    .stage {
      width: 100%;
    }
  }
  /* On a phone, a finger needs a larger cluster than a slide's proportions give. */
  @media (max-width: 32rem) and (orientation: portrait) {
    section:not(:has(:global([data-slide]))) {
      aspect-ratio: 5 / 6;
    }
  }
</style>
