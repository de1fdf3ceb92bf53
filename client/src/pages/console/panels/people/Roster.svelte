<script lang="ts">
  import { nameSearch } from '#shared/classroom/name-search.ts';
  import BotsChoice from './BotsChoice.svelte';
  import BotsSwitch from './BotsSwitch.svelte';
  import { t } from './messages.ts';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import PolicyChoice from './PolicyChoice.svelte';
  import Button from '#client/src/ui/Button.svelte';
  import Refused from '../../frame/Refused.svelte';
  import Readiness from './Readiness.svelte';
  import RemoveOffline from './RemoveOffline.svelte';
  import RosterRow from './RosterRow.svelte';

  /** Every seat: who has it, whether their browser is here, and what the node did last. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  /** With more seats than this, the roster has a search field. */
  const MANY = 14;
  const ROWS_MAX = 150;

  const Bots = $derived(clusterConsole.classroom.roundMode === 'plain' ? BotsChoice : BotsSwitch);
  /** The console cannot tell who is offline in another cluster, or at a shared node. */
  const mayBeOffline = $derived(
    clusterConsole.attendance.away > 0 || clusterConsole.classroom.isMany || clusterConsole.sharers.size > 0,
  );
  let sought = $state('');
  let open: string | null = $state(null);
  /** Real time, updated every second while anybody is away, for the absence timers. */
  let clock = $state(Date.now());
  const rows = $derived.by(() => {
    const isSought = nameSearch(sought);
    return clusterConsole.roster.filter(({ node, name }) => isSought({ name: name ?? '', studentId: node }));
  });

  $effect(() => {
    if (clusterConsole.attendance.away === 0) return;
    clock = Date.now();
    const timer = setInterval(() => (clock = Date.now()), 1000);
    return () => clearInterval(timer);
  });
</script>

<div class="v-stack">
  <Readiness {clusterConsole} />
  {#if mayBeOffline}
    <div class="h-wrap"><RemoveOffline {clusterConsole} control="remove offline" /></div>
  {/if}
  {#if clusterConsole.nodes.length > MANY}
    <input type="search" aria-label={t('filter')} placeholder={t('filter')} bind:value={sought} />
  {/if}
  <ul>
    {#each rows.slice(0, ROWS_MAX) as row (row.node)}
      <RosterRow
        {clusterConsole}
        {row}
        {clock}
        open={open === row.node}
        ontoggle={() => (open = open === row.node ? null : row.node)}
      />
    {:else}
      <li class="none text-s text-faint">{t('noMatch')}</li>
    {/each}
  </ul>
  {#if rows.length > ROWS_MAX}
    <p class="none text-s text-faint">
      {t('more', { count: rows.length - ROWS_MAX })}
    </p>
  {/if}
  {#if clusterConsole.class?.locked}
    <p class="text-s text-faint">
      {t('lock.locked')}
      {t('lock.text')}
    </p>
  {/if}
  {#if clusterConsole.live.readiness.blocked > 0}
    <p class="blocked">
      {t('blockedCount', { count: clusterConsole.live.readiness.blocked })}
      <Button size="s" onclick={() => clusterConsole.commands.people('admit', { kind: 'admit' })}>
        {t('admit')}
      </Button>
    </p>
    <Refused commands={clusterConsole.commands} control="admit" />
    <Refused commands={clusterConsole.commands} control="lock" />
  {/if}
  <Bots {clusterConsole} />
  <PolicyChoice {clusterConsole} />
</div>

<style>
  input {
    width: 100%;
    min-height: 2.5rem;
  }
  .blocked {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-2);
    font-size: var(--text-s);
  }
</style>
