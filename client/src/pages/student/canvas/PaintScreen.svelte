<script lang="ts">
  import type { Snippet } from 'svelte';
  import { streamSeed } from '../../../../../shared/base/random.ts';
  import { takesStrokes } from '../../../../../shared/canvas/round.ts';
  import {
    stencilCells,
    stencilOf,
    targetCells,
    viewportAround,
    viewportCells,
    type Viewport,
  } from '../../../../../shared/canvas/stencils.ts';
  import { strokesIn, type Answer } from '../../../../../shared/canvas/strokes.ts';
  import { RULE } from '../../../../../shared/canvas/words.ts';
  import CanvasGrid from '../../../diagrams/canvas/CanvasGrid.svelte';
  import { byStatus, coloursOf, statusOf, type Mark, type Status } from '../../../diagrams/canvas/marks.ts';
  import Button from '../../../ui/Button.svelte';
  import CanvasFrame from './CanvasFrame.svelte';
  import type { PhaseScreenProps } from './screen.ts';
  import CellButtons from './CellButtons.svelte';
  import StatusList from './StatusList.svelte';
  import { paintWords as words } from './words.ts';

  /** The node's copy with the group's stencil, and the answers to this student's strokes. */
  type Props = PhaseScreenProps & {
    /** A further control in the footer. */
    readonly control?: Snippet;
  };
  const { student, nodeView, view, cells, inside, control }: Props = $props();

  const { phase, picture, painter, budget } = $derived(view);
  const { size } = $derived(picture);
  const group = $derived(student.group ?? '');
  const stencil = $derived(stencilOf(group));
  const recorded = $derived(
    strokesIn(nodeView.history, picture).filter((stroke) => stroke.painter === painter),
  );
  const own: readonly { cell: number; answer: Answer }[] = $derived([
    ...recorded,
    ...student.painting.sent
      .filter((cell) => !recorded.some((stroke) => stroke.cell === cell))
      .map((cell) => ({ cell, answer: 'waiting' as const })),
  ]);
  const colours = $derived(coloursOf(cells));
  const isEarly = $derived(phase === 'lobby' || phase === 'predict');
  const targets = $derived(
    takesStrokes(phase) && own.length < budget && student.pastView.shown === null
      ? targetCells(
          group,
          size,
          (cell) => cells[cell]?.length === 0 && !own.some((stroke) => stroke.cell === cell),
        )
      : [],
  );

  let lastViewport: Viewport | null = null;
  /** Spreads the class over a large picture, and moves on only when nothing is left to paint here. */
  const viewport = $derived.by(() => {
    if (targets.length === 0) return null;
    if (lastViewport === null || targetsIn(lastViewport).length === 0)
      lastViewport = viewportAround(pick(targets), size);
    return lastViewport;
  });
  const marks = $derived([
    ...(isEarly ? stencilCells(stencil, size) : targetsIn(viewport)).map((cell): Mark => ({
      cell,
      kind: 'target',
      group,
    })),
    ...own.map((stroke): Mark => ({ cell: stroke.cell, kind: statusOf(stroke), group })),
  ]);
  let problem = $state('');

  function targetsIn(part: Viewport | null): number[] {
    return part === null ? [] : viewportCells(part, size).filter((cell) => targets.includes(cell));
  }

  function pick(options: readonly number[]): number {
    return options[streamSeed(picture.number, painter) % options.length] ?? 0;
  }

  function describe(cell: number): string {
    const stroke = own.find((one) => one.cell === cell);
    if (stroke !== undefined) return words.status[statusOf(stroke)];
    if (targets.includes(cell)) return words.free;
    return colours[cell]?.length === 0 ? words.outside : words.paintedBy(colours[cell] ?? []);
  }

  /** What the node knows about why strokes wait or fail, or else its literal error. */
  function reasonFor(status: Status): string {
    if (status !== 'error' && status !== 'waiting') return '';
    const latest = recorded.findLast((stroke) => statusOf(stroke) === status)?.operation;
    return nodeView.operations.find(({ id }) => id === latest?.id)?.reason || (latest?.error ?? '');
  }

  async function paint(cell: number): Promise<void> {
    if (own.some((stroke) => stroke.cell === cell)) return;
    problem = targets.includes(cell) ? '' : `${words.cell(cell, size, describe(cell))}. ${words.hint}`;
    if (problem !== '') return;
    const failure = await student.painting.paint({ picture: picture.number, cell });
    if (failure !== null) problem = words.notSent(failure);
  }
</script>

<CanvasFrame
  heading={isEarly ? words.ready : viewport === null ? words.done : words.paint(stencil, budget - own.length)}
  tapKey="{phase} {viewport?.row} {viewport?.column}"
>
  {#snippet picture()}
    <CanvasGrid {size} {colours} {marks} {viewport} hasSpotlight={viewport === null && !isEarly} />
    {#if viewport !== null}<CellButtons
        {viewport}
        {size}
        {describe}
        onpress={(cell) => void paint(cell)}
      />{/if}
  {/snippet}
  <div class="status" role="status">
    {#if problem !== ''}<p><b>{problem}</b></p>{:else if own.length === 0}<p>
        {RULE}
        {isEarly ? words.wait : viewport === null ? '' : words.hint}
      </p>{/if}
    <StatusList
      rows={byStatus(own).map(({ status, strokes }) => ({
        status,
        count: strokes.length,
        reason: reasonFor(status),
      }))}
    />
  </div>
  {#snippet buttons()}
    <!-- It stays, or one tap too many would open the node. -->
    <Button disabled={viewport === null} onclick={() => void paint(pick(targetsIn(viewport)))}
      >{words.anyCell}</Button
    >
    {@render control?.()}
    {@render inside()}
  {/snippet}
</CanvasFrame>

<style>
  .status {
    min-height: 5rem;
  }
</style>
