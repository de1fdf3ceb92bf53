<script lang="ts">
  import { plansFor, solutionsOf } from '#shared/boards/canvas/regions/goals.ts';
  import { NO_CUTS, playedPlanOf, rankPlans } from '#shared/boards/canvas/regions/plans.ts';
  import type { CanvasView } from '#shared/wire/canvas.ts';
  import SmallMap from '#client/src/diagrams/map/SmallMap.svelte';
  import { t as regionsText } from '../messages.ts';
  import { judgedMapOf, plannedMapOf } from '../plan-map.ts';
  import { outcomeText, planText } from '../plan-text.ts';
  import { t } from './messages.ts';

  /** Every plan of a task with its votes, and after the reveal with what it does. It fills its box. */
  type Props = {
    readonly canvas: CanvasView;
    /** While the class plans, this makes each plan a button. */
    readonly onplay?: ((plan: number) => void) | undefined;
  };

  const { canvas, onplay }: Props = $props();

  const COLUMNS = 4;

  const task = $derived(canvas.task?.id ?? 'stop-one');
  const plans = $derived(plansFor(task));
  const {
    counts = [],
    leaders = [],
    outcomes = null,
  } = $derived(canvas.regions ?? { counts: [], leaders: [], outcomes: null });
  const judged = $derived(outcomes === null || outcomes === 'failed' ? [] : outcomes);
  const solutions = $derived(solutionsOf(task, judged));
  const played = $derived(playedPlanOf(Object.values(canvas.findings ?? {})[0]));
  const isPlanning = $derived(canvas.phase === 'predict');
  const favourites = $derived.by(() => {
    const ranked = rankPlans(counts);
    return ranked.filter((plan) => counts[plan] === counts[ranked[0] ?? plan]);
  });

  function badgeOf(plan: number): string | null {
    if (!isPlanning) return plan === played ? t('played') : null;
    return favourites.includes(plan) ? t(favourites.length > 1 ? 'tied' : 'favourite') : null;
  }
</script>

<div class="board" data-plans>
  <ul class={{ tall: plans.length <= COLUMNS }} style:--columns={COLUMNS}>
    {#each plans as plan (plan)}
      {const outcome = $derived(judged[plan])}
      {const badge = $derived(badgeOf(plan))}
      {const isSolution = $derived(solutions.includes(plan))}
      <li class={{ isSolution, isFavourite: isPlanning && badge !== null }} data-plan={plan}>
        <p class="votes">
          <b class={['tabular', { 'text-faint': (counts[plan] ?? 0) === 0 }]}>
            {t('votes', { count: counts[plan] ?? 0 })}
          </b>
          {#if badge !== null}<span class="badge">{badge}</span>{/if}
        </p>
        <div class="room">
          <div class="map">
            <SmallMap
              map={outcome === undefined ? plannedMapOf(plan, leaders) : judgedMapOf(plan, outcome)}
            />
          </div>
        </div>
        <p class="outcome">
          {outcome === undefined ? planText(plan) : outcomeText(task, outcome)}
          {#if isSolution}<span class="badge">{t('works')}</span>{/if}
        </p>
        {#if onplay !== undefined && isPlanning && plan !== NO_CUTS}
          {const label = $derived(t('play', { plan: planText(plan) }))}
          <button
            type="button"
            aria-label={label}
            title={label}
            onclick={({ detail }) => detail <= 1 && onplay(plan)}
          ></button>
        {/if}
      </li>
    {/each}
  </ul>
  {#if isPlanning && canvas.regions !== undefined}
    <p class="rule">
      {regionsText(`rule.${canvas.regions.setup}`)}
    </p>
  {/if}
</div>

<style>
  .board {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.3em;
    height: 100%;
    container-type: size;
  }

  ul,
  .rule {
    font-size: min(1.9cqw, 4cqh);
  }

  ul {
    display: grid;
    grid-auto-rows: minmax(0, 1fr);
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: 0.4em;
  }

  .tall {
    align-self: center;
    height: min(100%, 17em);
  }

  li {
    position: relative;
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    padding: 0.2em 0.4em;
    border: 0.15em solid var(--line);
    border-radius: 0.6em;
    background: var(--surface);
  }

  .isFavourite {
    border-color: var(--accent);
  }

  .isSolution {
    border-color: var(--ok);
  }

  p {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.4em;
    align-items: center;
    justify-content: center;
    font-weight: 750;
    line-height: 1.2;
    text-align: center;
  }

  .votes {
    justify-content: space-between;
  }

  b {
    font-size: var(--type-l);
    font-weight: 850;
  }

  .badge {
    padding: 0 0.5em;
    border-radius: 1em;
    background: var(--accent);
    color: var(--on-ink);
    font-size: var(--type-s);
  }

  .outcome .badge {
    background: var(--ok);
  }

  .room {
    display: grid;
    place-content: center;
    container-type: size;
  }

  /* The small map of three groups is 17em wide and 11.5em high. */
  .map {
    font-size: min(6.3cqw, 8.6cqh);
  }

  button {
    position: absolute;
    z-index: 3;
    inset: 0;
    border: 0;
    border-radius: inherit;
    background: none;
  }

  button:hover {
    box-shadow: 0 0 0 0.2em var(--accent);
  }

  .rule {
    padding: 0.25em 0.6em;
    border-radius: 0.5em;
    background: var(--accent-tint);
    font-weight: 650;
    text-wrap: balance;
  }
</style>
