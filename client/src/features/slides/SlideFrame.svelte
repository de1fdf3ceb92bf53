<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isSolo } from '../../ui/site.ts';
  import Canvas from './Canvas.svelte';
  import Fitted from './Fitted.svelte';
  import { typedAddress, type JoinDetails } from './join-details.ts';
  import { t } from './messages.ts';

  /** What surrounds every slide: where the class is in the lesson, and how latecomers join. */
  type Props = {
    readonly section: string;
    readonly title: string;
    /** The name of the pictured run, which takes the title's place. */
    readonly run?: string | null;
    readonly progress: { readonly step: number; readonly steps: number } | null;
    readonly join: JoinDetails | null;
    /** On paper: the page number, which takes the place of the room code. */
    readonly page?: string | null;
    readonly children: Snippet;
  };
  const { section, title, run = null, progress, join, page = null, children }: Props = $props();
</script>

<Canvas>
  <div class="frame">
    {#if progress !== null}
      <div
        class="progress"
        role="img"
        aria-label={t('progress', { step: progress.step, steps: progress.steps })}
        style:width="{(100 * progress.step) / progress.steps}%"
      ></div>
    {/if}
    <div class="top" data-slide-header>
      <p class="section">{section}</p>
      <p class={['title truncate', { run: run !== null }]}><bdi>{run ?? title}</bdi></p>
      {#if join !== null && !isSolo}<Fitted maxHeight="calc(1.6 * var(--unit))">
          <p class="join">
            <span class={{ new: join.isNewAddress }}>{join.isNewAddress ? t('newAddress') : t('joinAt')}</span
            >
            <bdi translate="no">{typedAddress(join.url)}</bdi>
            <b translate="no">{join.code}</b>
          </p>
        </Fitted>{/if}
      {#if page !== null}<p class="tabular" data-page-number>{page}</p>{/if}
    </div>
    {@render children()}
  </div>
</Canvas>

<style>
  .frame {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.3em;
  }
  .progress {
    position: absolute;
    inset: 0 auto auto 0;
    height: 0.25em;
    background: var(--accent);
    transition: width var(--gentle);
  }
  .top {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) fit-content(55%);
    align-items: center;
    gap: 0.6em;
    color: var(--ink-faint);
    font-size: var(--type-s);
    font-weight: 550;
  }
  .section,
  .new {
    padding: 0.15em 0.65em;
    border-radius: var(--radius-pill);
    background: var(--accent-tint);
    color: var(--accent);
    font-weight: 700;
  }
  .run {
    color: var(--ink);
    font-weight: 700;
  }
  .join {
    text-align: end;
  }
  b {
    margin-inline-start: 0.4em;
    color: var(--ink);
    font-size: var(--type-l);
    font-weight: 750;
    letter-spacing: 0.03em;
    white-space: nowrap;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    .top {
      grid-template-columns: auto minmax(0, 1fr) auto;
      font-size: var(--type-xs);
    }
  }
</style>
