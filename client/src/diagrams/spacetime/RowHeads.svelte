<script lang="ts">
  import { t } from './messages.ts';
  import GroupShape from '#client/src/ui/GroupShape.svelte';
  import Icon from '#client/src/ui/Icon.svelte';
  import { minus, plus, x } from '#client/src/ui/icons.ts';
  import type { Diagram } from './diagram-state.svelte.ts';
  import type { Rows } from './rows.ts';
  import { groupLabel } from '../base/group-label.ts';

  /** The names of the lines: groups can be drawn as one line, nodes can be left out. */
  let { diagram, rows }: { readonly diagram: Diagram; readonly rows: Rows } = $props();
</script>

<ul aria-label={t('lines')}>
  {#each rows.list as row, index (row.key)}
    {const group = $derived(groupLabel(row.group))}
    {const isFirst = $derived(row.group !== rows.list[index - 1]?.group)}
    <li style:top={`${row.y}px`}>
      {#if isFirst}
        <button
          class="centered text-faint"
          aria-label={row.kind === 'group' ? t('expand', { group }) : t('collapse', { group })}
          title={row.kind === 'group' ? t('expand', { group }) : t('collapse', { group })}
          aria-expanded={row.kind === 'node'}
          onclick={() => diagram.toggleCollapsed(row.group)}
        >
          <Icon path={row.kind === 'group' ? plus : minus} size={14} />
        </button>
      {:else}
        <span class="room"></span>
      {/if}
      <GroupShape group={row.group === '' ? null : row.group} size={20} />
      <strong class="truncate" title={group}>
        {row.kind === 'group' ? `${group} · ${row.nodes.length}` : row.name}
      </strong>
      {#if row.kind === 'node'}
        <button
          class="hide centered text-faint"
          aria-label={t('hide', { name: row.name })}
          title={t('hide', { name: row.name })}
          onclick={() => diagram.toggleHidden(row.name)}
        >
          <Icon path={x} size={14} />
        </button>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    position: relative;
  }
  li {
    position: absolute;
    left: 0;
    right: 0;
    display: flex;
    align-items: center;
    gap: 3px;
    padding: 0 2px;
    transform: translateY(-50%);
    font-size: var(--text-s);
  }
  strong {
    flex: 1;
    min-width: 0;
  }
  button,
  .room {
    flex: none;
    width: 1.5rem;
    height: 1.5rem;
  }
  button {
    padding: 0;
    border: 1px solid transparent;
    border-radius: var(--radius-s);
    background: none;
  }
  button:hover {
    border-color: var(--line-strong);
    background: var(--sunken);
    color: var(--ink);
  }
</style>
