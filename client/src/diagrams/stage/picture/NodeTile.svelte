<script lang="ts">
  import Bot from '@lucide/svelte/icons/bot';
  import Crown from '@lucide/svelte/icons/crown';
  import Pause from '@lucide/svelte/icons/pause';
  import Power from '@lucide/svelte/icons/power';
  import WifiOff from '@lucide/svelte/icons/wifi-off';
  import type { Hubs } from '#shared/analysis/hubs.ts';
  import type { Answer } from '#shared/boards/canvas/strokes.ts';
  import type { NodeView } from '../../status/network-view.ts';
  import { t } from './messages.ts';
  import { numberOf, type NodeColumns } from './node-columns.ts';

  /** One node beside the picture. It fills its box. */
  type Props = {
    readonly node: NodeView;
    readonly isLeader: boolean;
    readonly name: string | undefined;
    /** What it is, if other nodes are attached to it. */
    readonly hub: Hubs['kind'] | undefined;
    readonly style: NodeColumns['style'];
    /** The answer to its stroke, for a moment after it has come. */
    readonly flash: Answer | undefined;
  };
  const { node, isLeader, name, hub, style, flash }: Props = $props();

  const isWide = $derived(style === 'list');
  const isBot = $derived(node.seat === 'bot' && hub === undefined);
  const Icon = $derived.by(() => {
    if (style === 'ruled') return null;
    if (isWide && node.state !== 'up') return node.state === 'crashed' ? Power : Pause;
    if (isBot) return Bot;
    return isWide && node.seat === 'away' ? WifiOff : null;
  });
</script>

<div
  class={[style, hub === undefined ? node.seat : 'hub', { leader: isLeader, stopped: node.state !== 'up' }]}
  data-node={node.id}
  data-flash={flash}
>
  {#if isLeader}<span class="crown"><Crown size="1.15em" /></span>{/if}
  {#if Icon !== null}<Icon size="1.1em" />{/if}
  {#if isWide}
    <bdi translate="no">{name ?? node.id}</bdi>
    {#if hub !== undefined}<small>{t(`hub.${isLeader ? 'leader' : hub}`)}</small>{/if}
  {:else if style === 'grid' && !isBot}
    {numberOf(node.id)}
  {/if}
</div>

<style>
  div {
    position: absolute;
    inset: 0.06em;
    display: flex;
    gap: 0.2em;
    align-items: center;
    justify-content: center;
    border-radius: 0.3em;
    background: var(--surface);
    color: var(--ink);
    font-weight: 720;
    letter-spacing: -0.03em;
    white-space: nowrap;
  }
  .list {
    padding-inline: 0.25em;
    letter-spacing: -0.01em;
  }
  div :global(svg) {
    display: block;
    flex: none;
  }
  bdi {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .bot {
    background: none;
    color: var(--ink-faint);
    font-weight: 500;
  }
  .hub {
    inset: 0.12em 0.08em;
    box-shadow: 0 0 0 0.06em var(--group-line);
  }
  .hub bdi {
    flex: none;
  }
  small {
    overflow: hidden;
    text-overflow: ellipsis;
    font-size: 0.85em;
    font-weight: 600;
  }
  .ruled {
    inset: 0.25em 0.05em;
    border: 1px solid var(--line-strong);
    border-radius: 0.15em;
  }
  .ruled.bot {
    border-style: dotted;
  }
  /* In the colours of the real world: it is no part of the exercise. */
  .away {
    background: var(--system);
    color: var(--on-system);
  }
  .leader {
    z-index: 1;
    background: #ffd54a;
    box-shadow: 0 0 0 0.1em var(--ink);
    color: #0f172a;
  }
  .crown :global(svg) {
    fill: currentColor;
  }
  div:not(.list) .crown {
    position: absolute;
    top: -0.5em;
    right: -0.45em;
    padding: 0.12em;
    border-radius: 50%;
    background: #ffd54a;
    box-shadow: 0 0 0 0.08em var(--ink);
    color: #0f172a;
    font-size: var(--type-xs);
  }
  [data-flash] {
    background: var(--group);
    color: var(--group-on);
  }
  [data-flash='taken'] {
    background: var(--line);
    color: var(--ink);
  }
  [data-flash='failed'],
  [data-flash='unknown'] {
    background: var(--fail);
    color: var(--surface);
  }
  .stopped {
    background: var(--fail-tint);
    box-shadow: inset 0 0 0 0.08em var(--fail);
    color: var(--fail);
    text-decoration: line-through;
  }
</style>
