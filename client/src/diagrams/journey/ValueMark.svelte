<script lang="ts">
  import { widthOf } from '#shared/text/width.ts';
  import { groupStyle, shapePath } from '#client/src/ui/groups.ts';
  import type { ValueLook } from './versions.ts';

  /** A value: its colour, in its painter's shape if it is a stroke, and its text. */
  const { look, isStacked = false }: { readonly look: ValueLook; readonly isStacked?: boolean } = $props();

  const shape = $derived(look.group === null ? 'circle' : groupStyle(look.group).shape);
</script>

<span
  class={{ isStacked: isStacked && !look.isAmount, isLarge: isStacked && look.isAmount }}
  style:--characters={widthOf(look.text)}
>
  <svg viewBox="-6 -6 12 12" aria-hidden="true">
    <path d={shapePath(shape, 4.8)} style:fill={look.colour} />
  </svg>
  <bdi class={look.note === '' && look.isOther ? 'phrase' : 'truncate'} translate="no">{look.text}</bdi>
  {#if look.note !== ''}<small class="truncate">{look.note}</small>{/if}
</span>

<style>
  span {
    display: inline-flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0.2em;
    align-items: center;
    min-width: 0;
    max-width: 100%;
    font-weight: 750;
    line-height: 1.25;
  }
  svg {
    flex: none;
    width: 1em;
  }
  small {
    color: var(--ink-soft);
    font-size: 0.72em;
    font-weight: 600;
  }
  bdi,
  small {
    max-width: 100%;
  }
  .phrase {
    font-size: 0.8em;
    line-height: 1.1;
  }
  .isLarge {
    flex-wrap: nowrap;
    font-size: min(30cqh, 150cqw / (var(--characters) + 2));
    letter-spacing: -0.025em;
  }
  /* The dot only says which nodes have this amount. */
  .isLarge svg {
    width: 0.4em;
  }
  .isStacked {
    flex-direction: column;
  }
  .isStacked svg {
    width: min(38cqh, 56cqw);
    border: 0.08em solid var(--line-strong);
    border-radius: 0.25em;
    background: var(--surface);
  }
</style>
