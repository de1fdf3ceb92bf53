<script lang="ts">
  import { GLYPHS, type GlyphName } from './glyphs.ts';

  /** One of the small signs on the picture. */
  type Props = {
    readonly name: GlyphName;
    readonly x: number;
    readonly y: number;
    /** Half its width, pixels. */
    readonly size: number;
    readonly turn?: number;
  };
  let { name, x, y, size, turn = 0 }: Props = $props();

  const glyph = $derived(GLYPHS[name]);
</script>

<path
  class={['glyph', { line: glyph.line }]}
  d={glyph.d}
  transform={`translate(${x} ${y}) rotate(${turn}) scale(${size / 10})`}
/>

<style>
  .glyph {
    fill: currentcolor;
  }
  .line {
    fill: none;
    stroke: currentcolor;
    stroke-width: 3;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
