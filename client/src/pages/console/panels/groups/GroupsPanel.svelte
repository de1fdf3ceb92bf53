<script lang="ts">
  import { t } from './messages.ts';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import { ARRANGEMENTS, arrange, freeName } from '../../state/groups.ts';
  import Button from '#client/src/ui/Button.svelte';
  import GroupShape from '#client/src/ui/GroupShape.svelte';
  import GroupLinks from './GroupLinks.svelte';
  import NodePicker from '../fields/NodePicker.svelte';
  import Refused from '../../frame/Refused.svelte';

  /** Groups of nodes: ready-made arrangements, new groups, and the links between them. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  let name = $state('');
  let problem: string | null = $state(null);
  const suggested = $derived(freeName(clusterConsole.groups) ?? `Group ${clusterConsole.groups.length + 1}`);

  async function create(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const wanted = name.trim() === '' ? suggested : name.trim();
    const taken = clusterConsole.shownGroups.some((group) => group.name === wanted);
    problem = taken ? t('taken', { name: wanted }) : null;
    if (taken) return;
    clusterConsole.showGroup(wanted);
    if (await clusterConsole.commands.send('group', { kind: 'group', name: wanted, nodes: [] })) name = '';
  }
</script>

<div class="v-stack gap-3">
  <section class="v-stack gap-3">
    <h3 class="text-s">{t('arrange')}</h3>
    <div class="row h-wrap">
      {#each ARRANGEMENTS as arrangement (arrangement)}
        <Button
          size="s"
          onclick={() =>
            clusterConsole.commands.send(
              'arrange',
              ...arrange(arrangement, clusterConsole.nodes, clusterConsole.groups),
            )
          }
        >
          {t(`arrangements.${arrangement}`)}
        </Button>
      {/each}
    </div>
    <Refused commands={clusterConsole.commands} control="arrange" />
  </section>
  <section class="v-stack gap-3">
    <h3 class="text-s">{t('title')}</h3>
    <ul>
      {#each clusterConsole.shownGroups as group (group.name)}
        <li class="h-stack">
          <GroupShape group={group.name} size={24} />
          <strong>{group.name}</strong>
          {#if group.nodes.length === 0}
            <NodePicker
              label={t('putInto', { name: group.name })}
              hideLabel
              nodes={clusterConsole.nodes}
              names={clusterConsole.names}
              value={null}
              empty={t('empty')}
              onchange={(node: string) =>
                clusterConsole.commands.send('group', { kind: 'move', node, group: group.name })
              }
            />
            <Button
              size="s"
              tone="quiet"
              aria-label={t('hideNamed', { name: group.name })}
              onclick={() => clusterConsole.hideGroup(group.name)}
            >
              {t('hide')}
            </Button>
          {:else}
            <span class="note text-xs text-faint">{t('count', { count: group.nodes.length })}</span>
            <span class="members truncate text-soft">{group.nodes.join(' ')}</span>
          {/if}
        </li>
      {/each}
    </ul>
    <form onsubmit={create}>
      <label>
        <span>{t('create')}</span>
        <input maxlength="48" autocomplete="off" placeholder={suggested} bind:value={name} />
      </label>
      <Button size="s" type="submit">{t('createButton')}</Button>
    </form>
    {#if problem !== null}<p class="problem text-fail text-strong text-s" role="alert">{problem}</p>{/if}
    <Refused commands={clusterConsole.commands} control="group" />
    <p class="note text-xs text-faint">{t('hint')}</p>
  </section>
  <GroupLinks {clusterConsole} />
</div>

<style>
  ul {
    display: grid;
    gap: 2px;
  }
  li {
    min-height: 2.25rem;
    border-bottom: 1px solid var(--line);
  }
  li .note {
    white-space: nowrap;
  }
  li > :global(.picker) {
    flex: 1;
  }
  .members {
    min-width: 0;
    font-size: var(--text-xs);
  }
  form {
    display: flex;
    align-items: end;
    gap: var(--space-2);
  }
  label {
    display: grid;
    flex: 1;
    gap: 2px;
    min-width: 0;
    font-size: var(--text-xs);
    font-weight: 600;
  }
  input {
    min-width: 0;
  }
  input::placeholder {
    color: var(--ink-faint);
    opacity: 1;
  }
</style>
