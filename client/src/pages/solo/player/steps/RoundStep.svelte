<script lang="ts">
  import { asKnownDecision } from '#shared/systems/decisions.ts';
  import type { ContentOf } from '../../../../features/slides/content.ts';
  import NodeOverview from '../../../student/node/overview/NodeOverview.svelte';
  import Step from '../Step.svelte';
  import { getStep } from '../step-context.ts';
  import { t } from '../messages.ts';
  import Headline from './Headline.svelte';

  /** A hidden scene: the player sees only what their node knows. It asks for decisions, so its explanation comes first. */
  const { content }: { readonly content: ContentOf<'round'> } = $props();

  const { play } = $derived.by(getStep());
  const share = $derived(content.clusters[0]?.share ?? 0);
  const nodeView = $derived.by(() => {
    const { seat, turns } = play.active;
    const open = turns.turn?.open ?? null;
    if (seat.nodeView === null || open === null) return seat.nodeView;
    // The node asks only once before it decides, which alone would not make a peer count as silent.
    const { facts } = asKnownDecision({ ...open, about: '', rule: '' });
    const { work } = seat.nodeView;
    const silent = new Set([...work.silent, ...('silent' in facts ? facts.silent : [])]);
    const heard = new Set([...work.heard].filter((node) => !silent.has(node)));
    return { ...seat.nodeView, work: { ...work, silent, heard } };
  });
</script>

<Step>
  {#snippet lead()}
    <Headline text={content.caption} />
    <div class="track" role="img" aria-label={t('played', { percent: Math.round(100 * share) })}>
      <div style:width="{100 * share}%"></div>
    </div>
    <p role="status">{content.isPlaying ? t('ownView') : t('allDecided')}</p>
  {/snippet}
  {#snippet picture()}
    {#if nodeView !== null}<div class="node"><NodeOverview {nodeView} hasGlossary={false} /></div>{/if}
  {/snippet}
</Step>

<style>
  .track {
    height: 0.4em;
    overflow: hidden;
    border-radius: var(--radius-pill);
    background: var(--line);
  }
  .track div {
    height: 100%;
    background: var(--accent);
    transition: width var(--gentle);
  }
  p {
    color: var(--ink-soft);
    font-size: var(--type-s);
  }
  /* The panel is sized for a phone, and is all the picture that this step has. */
  @media (min-width: 64rem) {
    .node {
      zoom: 1.5;
    }
  }
</style>
