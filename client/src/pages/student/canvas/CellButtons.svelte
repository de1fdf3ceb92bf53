<script lang="ts">
  import { viewportCells, type Viewport } from '../../../../../shared/canvas/stencils.ts';
  import { paintWords as words } from './words.ts';

  /** A button on each cell of a picture. Together they are one tab stop. */
  type Props = {
    readonly viewport: Viewport;
    readonly size: number;
    readonly describe: (cell: number) => string;
    readonly onpress: (cell: number) => void;
  };
  const { viewport, size, describe, onpress }: Props = $props();

  const { span } = $derived(viewport);
  let group = $state<HTMLElement>();
  let focused = $state(0);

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

<div bind:this={group} role="group" aria-label={words.grid} style:--span={span}>
  {#each viewportCells(viewport, size) as cell, i (i)}
    <button
      type="button"
      tabindex={i === focused ? 0 : -1}
      aria-label={words.cell(cell, size, describe(cell))}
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
    touch-action: manipulation;
  }
</style>
