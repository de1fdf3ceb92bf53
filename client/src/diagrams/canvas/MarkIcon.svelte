<script lang="ts">
  import { GLYPHS, type MarkKind } from './marks.ts';

  /** A cell's mark beside the words that explain it. */
  const { kind }: { readonly kind: MarkKind } = $props();
</script>

<svg viewBox="-4.5 -4.5 9 9" aria-hidden="true">
  <circle r="4" />
  <path d={GLYPHS[kind]} />
</svg>

<style>
  svg {
    display: inline-block;
    flex: none;
    width: 1em;
    height: 1em;
    vertical-align: -0.14em;
    fill: none;
    stroke: currentColor;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  circle {
    stroke-width: 0.6;
  }
</style>
