<script lang="ts">
  import { positionOf } from '#shared/boards/canvas/picture.ts';
  import { viewportCells, type Viewport } from '#shared/boards/canvas/stencils.ts';
  import { t } from './messages.ts';

  /** A button on each cell of a picture. Together they are one tab stop. */
  type Props = {
    readonly viewport: Viewport;
    readonly size: number;
    readonly describe: (cell: number) => string;
    readonly onpress: (cell: number) => void;
    /** A drag paints nothing, because it may be an attempt to scroll. */
    readonly ondrag: () => void;
  };
  const { viewport, size, describe, onpress, ondrag }: Props = $props();

  /** A finger that moves further is not tapping. CSS pixels. */
  const DRAG_PX = 24;

  const { span } = $derived(viewport);
  let group = $state<HTMLElement>();
  let focused = $state(0);

  let press: PointerEvent | null = null;

  function onpointerup({ clientX, clientY }: PointerEvent): void {
    if (press !== null && Math.hypot(clientX - press.clientX, clientY - press.clientY) > DRAG_PX) ondrag();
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
    group?.querySelectorAll('button')[focused + step]?.focus();
  }
</script>

<div
  bind:this={group}
  role="group"
  aria-label={t('grid')}
  onpointerdown={(event) => (press = event)}
  {onpointerup}
  onpointercancel={ondrag}
  style:--span={span}
>
  {#each viewportCells(viewport, size) as cell, i (i)}
    <button
      type="button"
      tabindex={i === focused ? 0 : -1}
      aria-label={labelOf(cell)}
      onfocus={() => (focused = i)}
      onclick={() => onpress(cell)}
      {onkeydown}
    ></button>
  {/each}
</div>

<style>
  div {
    position: absolute;
    inset: 0;
    display: grid;
    grid-template-columns: repeat(var(--span), 1fr);
  }
  button {
    padding: 0;
    border: 0;
    background: none;
  }
</style>
