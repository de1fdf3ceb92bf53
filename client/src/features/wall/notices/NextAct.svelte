<script lang="ts">
  import type { SetupId } from '#shared/boards/boards.ts';
  import type { ActClusterSummary } from '#shared/wire/classroom.ts';
  import { systemName } from '../names.ts';
  import { t } from '../messages.ts';
  import { roundNames } from '../round/whereabouts.ts';

  /** For a moment when an act begins: what is played from now on, as large as the wall. */
  type Props = { readonly clusters: readonly ActClusterSummary[]; readonly setup: SetupId | null };
  let { clusters, setup }: Props = $props();
  /** Beyond it, names would be too small to read from the last row. */
  const NAMES_MAX = 4;
  const names = $derived([...new Set(clusters.map(({ system }) => systemName(system)))].slice(0, NAMES_MAX));
</script>

<main>
  {#if setup === null}
    <p>{t('now')}</p>
    <h1 class={{ several: names.length > 1 }}>
      {#each names as name (name)}<span lang="en">{name}</span>{/each}
    </h1>
  {:else}
    <h1 class="several">{roundNames(setup, 'lobby', null)[0]}</h1>
    <p lang="en">{names.join(' · ')}</p>
  {/if}
</main>

<style>
  main {
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 3vh;
    height: 100%;
    padding: 4vw;
    background: var(--ink);
    color: var(--on-ink);
    text-align: center;
  }
  p {
    font-size: 6vh;
    font-weight: 650;
  }
  h1 {
    display: grid;
    gap: 0.15em;
    font-size: min(22vh, 11vw);
    font-weight: 850;
    line-height: 1;
    overflow-wrap: anywhere;
  }
  .several {
    font-size: min(15vh, 9vw);
  }
</style>
