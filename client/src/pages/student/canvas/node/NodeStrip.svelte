<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { PhaseScreenProps } from '../screen.ts';
  import { t } from './messages.ts';
  import NodeDiagram from './NodeDiagram.svelte';
  import type { ToldStroke } from './own-strokes.ts';
  import { trackerOf } from './tracker-of.ts';
  import { trafficOf } from './traffic.ts';
  import { workText } from './work-text.ts';

  /** The node at work. Its height is fixed, so that the picture beside it never moves. */
  type Props = Omit<PhaseScreenProps, 'inside'> & {
    readonly strokes: readonly ToldStroke[];
    /** The first line. */
    readonly children: Snippet;
    /** Takes the place of the node's work, when something else must be explained. */
    readonly note?: string;
  };
  const { student, nodeView, view, cells, strokes, children, note = '' }: Props = $props();

  const { painter } = $derived(view);
  const tracker = $derived(trackerOf(student, nodeView));
  const work = $derived(tracker.workOf(nodeView));
  const traffic = $derived(
    trafficOf({
      work,
      log: tracker.log.entries,
      strokes,
      painter,
      group: student.group ?? '',
      now: nodeView.now,
    }),
  );
</script>

<section class={{ leader: work.role === 'leader' }} aria-label={t('title')} data-role={work.role}>
  {@render children()}
  {#if note === ''}<NodeDiagram {nodeView} {work} {traffic} />{/if}
  <p>{note || workText(work, cells, painter, tracker.hasVotedFor(work.leader?.id ?? ''))}</p>
</section>

<style>
  section {
    --lines: 3;
    display: flex;
    flex: none;
    flex-direction: column;
    justify-content: space-between;
    height: calc(var(--lines) * 1.13em + 5.5em);
    padding: 5px 10px;
    overflow: hidden;
    border: 2px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: min(0.9375rem, 4.3vw);
    line-height: 1.2;
  }
  /* Translations are longer. */
  :global(:root:not([lang='en'])) section {
    --lines: 5;
  }
  .leader {
    border-color: var(--leader);
  }
  p {
    min-height: 2.4em;
    color: var(--ink-soft);
    font-size: 0.92em;
  }
  /* With large text the page scrolls anyway, so the strip takes the room that its words need. */
  @media (max-width: 18rem) {
    section {
      height: calc(var(--lines) * 2em + 5.5em);
      font-size: 0.72rem;
    }
    section > :global(.diagram) {
      font-size: 17px;
    }
  }
</style>
