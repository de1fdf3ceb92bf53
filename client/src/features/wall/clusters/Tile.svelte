<script lang="ts">
  import type { ActClusterSummary } from '#shared/wire/classroom.ts';
  import { coloursOf } from '#client/src/diagrams/stage/parts/value-colours.ts';
  import { groupStyle } from '#client/src/ui/groups.ts';
  import { clusterOutcomeOf, outcomeText, isUneven, toneOf } from './cluster-outcomes.ts';
  import ClusterOutcomeMark from './ClusterOutcomeMark.svelte';
  import { t } from '../messages.ts';

  /** One cluster among many: its number, what became of its writes, and its sides with what they hold. */
  type Props = {
    readonly cluster: ActClusterSummary;
    readonly number: number;
    /** The system's name, where clusters play different ones. */
    readonly system: string | null;
    readonly onopen: () => void;
  };
  let { cluster, number, system, onopen }: Props = $props();

  /** More are too narrow for a word. */
  const SIDES_MAX = 3;
  const outcome = $derived(clusterOutcomeOf(cluster));
  /** By their groups, so that a glance over many pictures compares the same sides. */
  const sides = $derived(
    (cluster.summary?.sides ?? [])
      .toSorted((a, b) => (a.groups[0] ?? '').localeCompare(b.groups[0] ?? ''))
      .slice(0, SIDES_MAX),
  );
  const more = $derived((cluster.summary?.sides.length ?? 0) - sides.length);
  const name = $derived(t('cluster', { number }));
  const colours = $derived(coloursOf(sides.flatMap(({ holds }) => holds ?? [])));
  const isCut = $derived(cluster.summary !== null && isUneven(cluster.summary));

  function hueOf([group]: readonly string[]): string | undefined {
    return group === undefined ? undefined : groupStyle(group).hue;
  }
</script>

<button
  type="button"
  class={[toneOf(outcome), { mixed: system !== null }]}
  data-fate={outcome}
  onclick={onopen}
>
  <span class="unseen">{name}:</span>
  <span class="said">
    <span class="top">
      <b aria-hidden="true">{number}</b>
      {#if system !== null}<span class="system" lang="en">{system}</span>{/if}
    </span>
    <span class="fate">
      <ClusterOutcomeMark {outcome} headline={isCut ? 'cut' : cluster.summary?.headline} />
      <span>{outcomeText(cluster)}</span>
    </span>
  </span>
  <span class="sides" aria-hidden="true">
    {#each sides as side, index (index)}
      <span
        class={['side', side.state]}
        data-group={sides.length > 1 ? hueOf(side.groups) : undefined}
        style:flex-grow={side.nodes}
      >
        {#if side.holds !== null}
          <span class="holds"><i style:background={colours.get(side.holds)}></i>{side.holds}</span>
        {/if}
      </span>
    {/each}
    {#if more > 0}<span class="more">+{more}</span>{/if}
  </span>
</button>

<style>
  button {
    --tone: var(--line-strong);
    display: flex;
    flex-direction: column;
    gap: 0.5vh;
    min-width: 0;
    min-height: 0;
    padding: 0.6vh 1vh 0.8vh;
    overflow: hidden;
    border: 0.4vh solid var(--tone);
    border-radius: 1.2vh;
    background: var(--surface);
    font-size: var(--tile-text);
    line-height: 1.15;
    text-align: left;
  }
  .ok {
    --tone: var(--ok);
  }
  .info {
    --tone: var(--info);
  }
  .fail {
    --tone: var(--fail);
    background: var(--fail-tint);
  }
  /* Number and word stand beside each other where there is room for both. */
  .said {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 0.5em;
    white-space: nowrap;
  }
  .top {
    display: flex;
    align-items: baseline;
    gap: 0.3em;
  }
  .top b {
    font-size: var(--type-l);
  }
  .fate {
    display: flex;
    align-items: center;
    gap: 0.25em;
    color: var(--tone);
    font-weight: 750;
  }
  .mixed .fate {
    flex-basis: 100%;
  }
  .sides {
    display: flex;
    flex: 1 1 0;
    gap: 0.5vh;
    min-height: 0;
  }
  /* As the regions of the large picture: a whole line where writes are taken, a broken one where they are not. */
  .holds {
    display: flex;
    align-items: center;
    gap: 0.25em;
    font-size: clamp(1em, 16cqw, 4.6vh);
    font-weight: 700;
  }
  .side {
    container-type: inline-size;
    display: flex;
    flex: 1 1 0;
    align-items: center;
    justify-content: center;
    gap: 0.25em;
    min-width: 0;
    padding: 0 0.15em;
    overflow: hidden;
    border: 0.3vh dashed var(--group-line, var(--line-strong));
    border-radius: 0.6vh;
    background: var(--group-tint, var(--sunken));
    color: var(--ink);
    font-size: var(--type-s);
    line-height: 1;
    white-space: nowrap;
  }
  i {
    flex: none;
    width: 0.8em;
    height: 0.8em;
    border: 0.08em solid var(--ink);
    border-radius: 0.18em;
  }
  .quorum,
  .serving,
  .partly {
    border-style: solid;
  }
  .more {
    align-self: center;
  }
</style>
