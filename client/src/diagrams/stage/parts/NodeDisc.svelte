<script lang="ts">
  import type { SceneNode } from '#shared/scene/model.ts';
  import { widthOf } from '#shared/text/width.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import SceneIcon from './SceneIcon.svelte';

  /** A node in the wall's symbols: a disc with its name, a crown if it leads, and a cross if it is down. */
  type Props = {
    readonly id: string;
    readonly label: string;
    /** Undefined for a node that only other pictures of the run draw. */
    readonly node: (Pick<SceneNode, 'status'> & Partial<SceneNode>) | undefined;
    /** It leads without a majority. */
    readonly isOutvoted: boolean;
  };
  const { id, label, node, isOutvoted }: Props = $props();

  /** Longer names make the disc a pill. */
  const DISC_LETTERS_MAX = 3;
  /** Longer words may be broken. */
  const WHOLE_LETTERS_MAX = 12;
</script>

<b
  class={[
    'node',
    node?.status ?? 'absent',
    {
      pill: widthOf(label) > DISC_LETTERS_MAX || node?.isClient,
      long: label.split(' ').some((word) => widthOf(word) > WHOLE_LETTERS_MAX),
      leader: node?.isLeader,
      outvoted: isOutvoted,
      focused: node?.isRinged ?? node?.isFocused,
    },
  ]}
  data-node={id}
>
  {#if node?.isClient}
    <span class="person"><SceneIcon name="client" /></span>
  {/if}
  <bdi translate="no"><LessonText text={label} inline /></bdi>
  {#if node?.isLeader}
    <svg class="crown" viewBox="-1.25 -1 2.5 1.85">
      <path d="M-1 0.7L-1.1 -0.55L-0.45 0L0 -0.85L0.45 0L1.1 -0.55L1 0.7Z" />
    </svg>
  {:else if node?.status === 'crashed' || node?.status === 'frozen'}
    <span class="badge centered"><SceneIcon name={node.status === 'crashed' ? 'refused' : 'frozen'} /></span>
  {/if}
</b>

<style>
  .node {
    position: relative;
    display: flex;
    align-items: center;
    justify-content: center;
    min-width: var(--disc);
    min-height: var(--disc);
    padding-inline: 0.2em;
    border: 0.09em solid var(--ink-soft);
    border-radius: 1.3em;
    background: var(--surface);
    font-weight: 750;
    line-height: 1.05;
  }
  .pill {
    min-height: var(--pill, var(--disc));
    padding-inline: var(--pill-padding, 0.55em);
  }
  .long {
    overflow-wrap: var(--long-words, anywhere);
  }
  .focused {
    border-color: var(--accent);
    box-shadow: 0 0 0 0.13em var(--accent);
  }
  .leader:not(.outvoted) {
    background: var(--leader);
    color: var(--on-leader);
  }
  .absent,
  .spare,
  .frozen {
    border-style: dashed;
  }
  .absent {
    border-color: var(--cable);
    background: none;
    color: var(--ink-faint);
    font-weight: 500;
  }
  .crashed {
    border-color: var(--fail);
    background: var(--fail-tint);
    color: var(--fail);
  }
  .person :global(svg) {
    margin-right: 0.15em;
    fill: currentColor;
    stroke-width: 0;
  }
  .crown {
    position: absolute;
    bottom: calc(100% - 0.25em);
    left: calc(50% - 0.75em);
    width: 1.5em;
    fill: var(--leader);
    stroke: var(--on-leader);
    stroke-linejoin: round;
    stroke-width: 0.15;
  }
  .outvoted .crown {
    fill: var(--surface);
    stroke: var(--ink-soft);
    rotate: -22deg;
    translate: -0.4em 0.05em;
  }
  .badge {
    position: absolute;
    top: -0.3em;
    right: -0.45em;
    width: 1.15em;
    height: 1.15em;
    border-radius: 50%;
    background: var(--fail);
    color: var(--on-ink);
  }
  .pill .badge {
    right: -0.7em;
  }
  .frozen .badge {
    background: var(--pending);
  }
  .badge :global(svg) {
    width: 0.7em;
    margin: 0;
  }
</style>
