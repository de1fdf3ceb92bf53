<script lang="ts">
  import { loadTitles } from '../../features/results/titles.ts';
  import { t } from '../../features/results/messages.ts';
  import { listActsAround } from '../../net/classes.ts';
  import Button from '../../ui/Button.svelte';
  import { pathOf } from '../../ui/router.ts';
  import { replayWords as words } from './words.ts';

  /** Links to the other acts of a recording's class. */
  const { recording }: { readonly recording: string } = $props();

  let request = $derived(load(recording));

  async function load(current: string): Promise<{ id: string; title: string }[]> {
    const acts = await listActsAround(current);
    const { systems } = await loadTitles(acts);
    return acts.map(({ id, act, lesson, system }) => ({
      id,
      title: t('titledAct', { number: act, title: lesson?.title ?? systems.get(system) ?? system }),
    }));
  }
</script>

{#await request then acts}
  {#if acts.length > 1}
    <nav aria-label={words.acts}>
      {#each acts as { id, title } (id)}
        <a href={pathOf({ name: 'replay', id })} aria-current={id === recording ? 'page' : undefined}
          >{title}</a
        >
      {/each}
    </nav>
  {/if}
{:catch}
  <Button size="s" tone="quiet" onclick={() => (request = load(recording))}>{words.actsFailed}</Button>
{/await}

<style>
  nav {
    display: flex;
    flex: 1 1 20rem;
    flex-wrap: wrap;
    gap: var(--space-1);
    max-height: 10.5rem;
    padding-block: var(--space-1);
    overflow-y: auto;
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: 2.75rem;
    padding: 0 var(--space-3);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-m);
    color: var(--ink);
    font-size: var(--text-s);
    font-weight: 600;
    text-decoration: none;
  }
  a[aria-current] {
    background: var(--ink);
    color: var(--ground);
  }
  @media (max-width: 900px) {
    nav {
      order: 1;
    }
  }
</style>
