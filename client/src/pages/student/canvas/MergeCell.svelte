<script lang="ts">
  import { onMount } from 'svelte';
  import { authorOf, type Cells } from '../../../../../shared/canvas/picture.ts';
  import type { MergeTask } from '../../../../../shared/wire/cell-merge.ts';
  import type { PaintingView } from '../../../../../shared/wire/painting.ts';
  import CanvasGrid from '../../../diagrams/canvas/CanvasGrid.svelte';
  import { coloursOf } from '../../../diagrams/canvas/marks.ts';
  import { groupStyle } from '../../../ui/groups.ts';
  import GroupShape from '../../../ui/GroupShape.svelte';
  import type { Painting } from './painting.svelte.ts';
  import { paintWords } from './words.ts';

  /** One conflicting cell, and a button for each of its painters. */
  type Props = {
    readonly painting: Painting;
    readonly view: PaintingView;
    readonly task: MergeTask;
    readonly cells: Cells;
  };
  const { painting, view, task, cells }: Props = $props();

  const words = paintWords.merge;
  let chosen = $state<string | null>(null);
  let problem = $state('');
  let heading = $state<HTMLElement>();
  onMount(() => heading?.focus());

  async function choose(keep: string): Promise<void> {
    if (chosen !== null) return;
    chosen = keep;
    const failure = await painting.merge({ picture: view.picture.number, cell: task.cell, keep });
    if (failure === null) return;
    chosen = null;
    problem = paintWords.notSent(failure);
  }
</script>

<h2 bind:this={heading} tabindex="-1">{words.title}</h2>
<div class="picture">
  <CanvasGrid
    size={view.picture.size}
    colours={coloursOf(cells.with(task.cell, task.versions))}
    marks={[{ cell: task.cell, kind: 'conflicting' }]}
    hasSpotlight
  />
</div>
<p role="status">{problem || (task.isRepeat ? words.repeat : words.text)}</p>
<div class="choices">
  {#each task.versions as version (version)}
    {@const { group, painter } = authorOf(version)}
    <button
      type="button"
      data-group={groupStyle(group).hue}
      aria-pressed={chosen === version}
      onclick={() => void choose(version)}
    >
      <GroupShape {group} size={36} />
      {painter === view.painter ? words.mine : words.other(group)}
    </button>
  {/each}
</div>

<style>
  h2 {
    outline: none;
  }
  .picture {
    width: clamp(11rem, 100vh - 19rem, 100%);
    margin: 0 auto;
  }
  .choices {
    display: flex;
    gap: var(--space-2);
  }
  button {
    display: grid;
    flex: 1;
    place-items: center;
    padding: var(--space-2);
    border: 3px solid var(--group);
    border-radius: var(--radius-l);
    background: var(--group-tint);
    color: var(--ink);
    font-weight: 750;
  }
  [aria-pressed='true'] {
    background: var(--group);
    color: var(--group-on);
  }
</style>
