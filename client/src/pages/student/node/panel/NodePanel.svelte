<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { OwnNodeView } from '../own-node-view.ts';
  import { t } from './messages.ts';
  import NodeDiagram from './NodeDiagram.svelte';
  import type { Traffic } from './traffic.ts';

  /** The node and its messages, in lessons and free play. Its height is fixed, so that nothing around it moves. */
  type Props = {
    readonly nodeView: OwnNodeView;
    readonly traffic: Traffic;
    /** The first line. */
    readonly children: Snippet;
    readonly text: string;
  };
  const { nodeView, traffic, children, text }: Props = $props();

  const { role } = $derived(nodeView.work);
</script>

<section class={{ leader: role === 'leader' }} aria-label={t('title')} data-role={role}>
  {@render children()}
  <NodeDiagram {nodeView} {traffic} />
  <p>{text}</p>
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
    font-size: var(--type-s);
  }
  /* With large text the page scrolls anyway, so the panel takes the room that its words need. */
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
