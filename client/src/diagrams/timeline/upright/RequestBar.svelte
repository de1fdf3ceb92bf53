<script lang="ts">
  import type { Bar } from '#shared/scene/timeline/model.ts';

  /** A request on the track of a `HistoryLine`. Positions run from 0 to 1. */
  type Props = {
    readonly from: number;
    readonly until: number;
    readonly mark: Bar['mark'];
    /** That of its value. */
    readonly colour: string | undefined;
    /** The moment at which it takes effect. */
    readonly dot: { readonly at: number; readonly isImpossible?: boolean } | null;
  };
  const { from, until, mark, colour, dot }: Props = $props();
</script>

<div
  class="request"
  data-mark={mark}
  style:margin-left="{100 * from}%"
  style:width="{100 * (until - from)}%"
  style:--value={colour}
></div>
{#if dot !== null}
  <div class={['dot', { impossible: dot.isImpossible }]} style:left="{100 * dot.at}%"></div>
{/if}

<style>
  .request {
    --outline: var(--value, var(--line-strong));
    height: var(--bar-height, 1.15em);
    border: 2px solid var(--outline);
    border-radius: 0.35em;
  }
  [data-mark='fail'] {
    --outline: var(--fail);
  }
  [data-mark='info'],
  [data-mark='planned'] {
    border-style: dashed;
  }
  /* Its request has not ended. */
  [data-mark='open'] {
    border-right: 0;
    border-radius: 0.35em 0 0 0.35em;
    mask: linear-gradient(to left, transparent, black 1.5em);
  }
  .dot {
    position: absolute;
    top: 50%;
    z-index: 1;
    width: var(--dot-size, 0.65em);
    height: var(--dot-size, 0.65em);
    border-radius: 50%;
    background: var(--mark, var(--ink));
    translate: -50% -50%;
  }
  /* Reaches the next line, which draws the rest of the way to the strip. */
  .dot::after {
    position: absolute;
    top: 100%;
    left: calc(50% - 1px);
    height: 0.65em;
    border-left: 2px dotted var(--mark, var(--line-strong));
    content: '';
  }
  .impossible {
    --mark: var(--fail);
  }
  @supports (color: color-mix(in srgb, red, red)) {
    .request:not([data-mark='planned']) {
      background: color-mix(in srgb, var(--outline) 14%, transparent);
    }
  }
</style>
