<script lang="ts">
  import type { ContentOf } from '../../../../features/slides/content.ts';
  import Picture from '../../../../features/slides/Picture.svelte';
  import NodeOverview from '../../../student/node/overview/NodeOverview.svelte';
  import type { Playthrough } from '../playthrough.svelte.ts';
  import { withOwnNode } from '../scenes.ts';
  import { runLabel } from '../own-labels.ts';
  import Lead from './Lead.svelte';

  type Props = {
    readonly play: Playthrough;
    readonly content: ContentOf<'scene'>;
    readonly isReview: boolean;
  };
  const { play, content, isReview }: Props = $props();

  /** The player has no part in a run that bots play. */
  const isOwnRun = $derived(
    content.deciding !== undefined || (!isReview && play.voter.lesson.activity?.task === 'watch'),
  );
  const node = $derived(isOwnRun ? play.node : undefined);
  const given = $derived(content.scene);
  const scene = $derived(given && withOwnNode(given, node));
  const { seat, lesson } = $derived(play.active);
  let isMoving = $state(true);
</script>

<Lead text={content.caption}>
  {#if content.run !== null}<p class="run">
      <b dir="auto">{runLabel(content.run, content.isUnnamedOwnRun)}</b>
    </p>{/if}
</Lead>
<div data-area="picture"><Picture {scene} onmotion={(moves) => (isMoving = moves)} /></div>
<div data-area="detail">
  {#if content.hasOutcome}
    <p class="outcome" dir="auto" aria-live="polite">{isMoving ? '' : content.outcome}</p>
  {/if}
  {#if isOwnRun && !isReview && seat.nodeView !== null}
    <div class={['node', { crowded: content.deciding !== undefined }]}>
      <NodeOverview nodeView={lesson.duringStep(seat.nodeView)} hasGlossary={false} />
    </div>
  {/if}
</div>

<style>
  .run {
    justify-self: start;
    padding: 0.1em 0.6em;
    border-radius: var(--radius-s);
    background: var(--sunken);
    font-size: var(--type-s);
  }
  /* Its room is kept, so that the picture does not move when it arrives. */
  .outcome {
    min-height: 2.4em;
    color: var(--accent);
    font-size: var(--type-m);
    font-weight: 720;
    line-height: 1.2;
  }
  /* Where the screen has room for only one of them, the whole cluster matters more than the player's node. */
  @media (max-height: 41rem) {
    .node {
      display: none;
    }
  }
  @media (max-height: 50rem) {
    .crowded {
      display: none;
    }
  }
</style>
