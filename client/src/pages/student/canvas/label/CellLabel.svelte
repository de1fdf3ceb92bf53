<script lang="ts">
  import { positionOf } from '#shared/boards/canvas/picture.ts';
  import type { Viewport } from '#shared/boards/canvas/stencils.ts';
  import { speak } from '#client/src/ui/narration.ts';
  import type { Label } from './stroke-label.ts';

  /** Points at a cell, and says what became of the tap there. It stays inside the picture, and lets taps through. */
  type Props = { readonly label: Label; readonly size: number; readonly viewport: Viewport | null };
  const { label, size, viewport }: Props = $props();

  const { cell, text, tone, isRead = false } = $derived(label);
  const shown = $derived(viewport ?? { row: 0, column: 0, span: size });
  const { row, column } = $derived(positionOf(cell, size));
  /** The cell's centre, from 0 to 1. */
  const x = $derived((column - shown.column + 0.5) / shown.span);
  const y = $derived((row - shown.row + 0.5) / shown.span);
  const isVisible = $derived(!isRead && Math.min(x, y) > 0 && Math.max(x, y) < 1);
  /** The seconds of a wait are not news. */
  const spoken = $derived(tone === 'waiting' || isRead ? null : text);
</script>

{#key cell}
  <div
    class={[tone, { above: y > 0.7, faded: !isVisible }]}
    style:--x={x}
    style:--y={y}
    style:--half-cell={0.5 / shown.span}
    data-testid="cell-label"
    {@attach speak(spoken)}
  >
    <p>{text}</p>
  </div>
{/key}

<style>
  div {
    --fill: var(--ink-soft);
    --arrow: 6px;
    position: absolute;
    inset: calc((var(--y) + var(--half-cell)) * 100% - 2px) 0 auto;
    padding-block: var(--arrow);
    container-type: inline-size;
    pointer-events: none;
  }
  .above {
    inset: auto 0 calc((1 - var(--y) + var(--half-cell)) * 100% - 2px);
  }
  .faded {
    visibility: hidden;
    opacity: 0;
    transition:
      opacity 500ms,
      visibility 500ms;
  }
  .waiting {
    --fill: var(--pending);
  }
  .ok {
    --fill: var(--ok);
  }
  .fail {
    --fill: var(--fail);
  }
  div::before {
    content: '';
    position: absolute;
    top: 0;
    left: calc(var(--x) * 100% - var(--arrow));
    width: calc(2 * var(--arrow));
    height: calc(2 * var(--arrow));
    background: var(--fill);
    clip-path: polygon(50% 0, 100% 50%, 50% 100%, 0 50%);
  }
  .above::before {
    top: auto;
    bottom: 0;
  }
  p {
    width: fit-content;
    padding: 5px 12px;
    border-radius: 8px;
    background: var(--fill);
    color: var(--on-ink);
    font-size: var(--text-fit-s);
    font-weight: 750;
    line-height: 1.2;
    text-align: center;
    /* Centred on the cell, unless an edge of the picture is in the way. */
    transform: translateX(clamp(0px, var(--x) * 100cqw - 50%, 100cqw - 100%));
  }
</style>
