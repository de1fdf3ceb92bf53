<script lang="ts">
  import { positionOf } from '#shared/boards/canvas/picture.ts';
  import { viewportCells, type Viewport } from '#shared/boards/canvas/stencils.ts';
  import { t } from './messages.ts';

  /** A button on each cell of a picture. Together they are one tab stop, and a grid, so that screen readers pass the arrow keys on. */
  type Props = {
    readonly viewport: Viewport;
    readonly size: number;
    readonly describe: (cell: number) => string;
    readonly onpress: (cell: number) => void;
    /** A drag paints nothing, because it may be an attempt to scroll. `cell` is where it began. */
    readonly ondrag: (cell: number) => void;
  };
  const { viewport, size, describe, onpress, ondrag }: Props = $props();

  /** A finger that moves further is not tapping. CSS pixels. */
  const DRAG_PX = 24;

  const { span } = $derived(viewport);
  const cells = $derived(viewportCells(viewport, size));
  let grid = $state<HTMLElement>();
  let focused = $state(0);

  let press: { readonly cell: number; readonly start: PointerEvent } | null = null;

  function onpointerup({ clientX, clientY }: PointerEvent): void {
    if (press === null) return;
    const { cell, start } = press;
    if (Math.hypot(clientX - start.clientX, clientY - start.clientY) > DRAG_PX) ondrag(cell);
    press = null;
  }

  function onpointercancel(): void {
    if (press !== null) ondrag(press.cell);
    press = null;
  }

  function labelOf(cell: number): string {
    const { row, column } = positionOf(cell, size);
    return t('cell', { row: row + 1, column: column + 1, state: describe(cell) });
  }

  function onkeydown(event: KeyboardEvent): void {
    const steps: Record<string, number | undefined> = {
      ArrowLeft: -1,
      ArrowRight: 1,
      ArrowUp: -span,
      ArrowDown: span,
    };
    const step = steps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    grid?.querySelectorAll('button')[focused + step]?.focus();
  }
</script>

<div
  bind:this={grid}
  class="cells"
  role="grid"
  tabindex="-1"
  aria-label={t('grid')}
  {onpointerup}
  {onpointercancel}
  style:--span={span}
>
  {#each { length: span }, row (row)}
    <div role="row">
      {#each cells.slice(row * span, (row + 1) * span) as cell, column (column)}
        {const index = $derived(row * span + column)}
        <div role="gridcell">
          <button
            type="button"
            tabindex={index === focused ? 0 : -1}
            aria-label={labelOf(cell)}
            onfocus={() => (focused = index)}
            onpointerdown={(start) => (press = { cell, start })}
            onclick={() => onpress(cell)}
            {onkeydown}
          ></button>
        </div>
      {/each}
    </div>
  {/each}
</div>

<style>
  div {
    display: grid;
  }
  .cells {
    position: absolute;
    inset: 0;
    grid-auto-rows: 1fr;
  }
  [role='row'] {
    grid-template-columns: repeat(var(--span), 1fr);
  }
  button {
    padding: 0;
    border: 0;
    background: none;
  }
</style>
