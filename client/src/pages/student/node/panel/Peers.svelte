<script lang="ts">
  import { nodeName } from '#shared/describe/story-names.ts';
  import type { NodeId } from '#shared/sim/operation.ts';
  import type { OwnNodeView } from '../own-node-view.ts';
  import { t } from './messages.ts';

  /**
   * The other nodes: heard, silent, or merely quiet. The small size has them all, as dots where names would not fit. The
   * large size names only those that the node is talking to.
   */
  const { nodeView, isLarge = false }: { readonly nodeView: OwnNodeView; readonly isLarge?: boolean } =
    $props();

  const STATES = ['quiet', 'silent', 'heard'] as const;
  const ASPECT_RATIO = 2.2;
  const LINES = 2;
  const namesMax = $derived(isLarge ? 24 : 6);
  const { heard, silent } = $derived(nodeView.work);
  const ids = $derived(isLarge ? [...silent, ...heard] : nodeView.peers.map(({ id }) => id));
  const names = $derived(ids.map((id) => nodeName(nodeView.labels, id)));
  /** A story's names need a line each. */
  const isNamed = $derived(names.some((name, i) => name !== ids[i]));
  const columns = $derived(Math.ceil(Math.sqrt(ids.length * ASPECT_RATIO)));
  const rows = $derived(Math.ceil(ids.length / columns));

  function stateOf(id: NodeId): (typeof STATES)[number] {
    if (heard.has(id)) return 'heard';
    return silent.has(id) ? 'silent' : 'quiet';
  }

  /** One path draws all the dots in a state, however many there are. */
  function dots(state: string): string {
    return ids
      .map((id, i) => (stateOf(id) === state ? `M${Math.floor(i / rows)} ${i % rows}h0` : ''))
      .join('');
  }
</script>

{#if isLarge || ids.length <= (isNamed ? LINES : namesMax)}
  <ul class={['h-wrap', { small: !isLarge, few: ids.length <= 4, named: isNamed }]}>
    {#each ids.slice(0, namesMax) as id, i (id)}
      <li class={['text-soft text-strong', stateOf(id)]}>
        <span translate="no">{names[i]}</span>{#if isLarge && silent.has(id)}: {t('noAnswer')}{/if}
      </li>
    {/each}
    {#if ids.length > namesMax}
      <li class="text-soft text-strong">
        {t('peersMore', { count: ids.length - namesMax })}
      </li>
    {/if}
  </ul>
{:else}
  <svg viewBox="-0.5 -0.5 {Math.ceil(ids.length / rows)} {rows}">
    {#each STATES as state (state)}<path class={state} d={dots(state)} />{/each}
  </svg>
{/if}

<style>
  li {
    padding: 0 0.6em;
    border: 1px solid var(--line);
    border-radius: var(--radius-pill);
  }
  li.heard {
    border-color: var(--ink-soft);
    background: var(--ink-soft);
    color: var(--surface);
  }
  li.silent {
    border: 1px dashed;
    color: var(--fail);
  }
  .small {
    justify-content: center;
    gap: 2px;
    width: 100%;
    font-size: var(--type-xs);
  }
  .small li {
    width: 31%;
    padding: 0;
    text-align: center;
  }
  .small.few li {
    width: 42%;
  }
  .small.named li {
    width: 100%;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  svg {
    flex: 1;
    width: 100%;
    min-height: 0;
    stroke: var(--line-strong);
    stroke-linecap: round;
    stroke-width: 0.26;
  }
  path.silent {
    stroke: var(--fail);
  }
  path.heard {
    stroke: var(--ink-soft);
    stroke-width: 0.82;
  }
</style>
