<script lang="ts">
  import { bestDesignOf, costOfDesign, type Scores } from '#shared/boards/shop/costs.ts';
  import { byFeature, DESIGNS, type Design } from '#shared/boards/shop/design.ts';
  import { t as shopText } from '../messages.ts';
  import { euros } from '../shop-text.ts';
  import { t } from './messages.ts';

  /** What whole designs lose. `designCounts`: how many students sent each of `DESIGNS`. */
  type Props = { readonly scores: Scores; readonly design: Design; readonly designCounts: readonly number[] };
  const { scores, design, designCounts }: Props = $props();

  const best = $derived(bestDesignOf(scores).cost);
  const count = $derived(
    DESIGNS.reduce(
      (sum, one, i) => sum + (costOfDesign(scores, one) === best ? (designCounts[i] ?? 0) : 0),
      0,
    ),
  );
  const totals = $derived([
    [
      t('total.cp'),
      costOfDesign(
        scores,
        byFeature(() => 'cp'),
      ),
    ],
    [
      t('total.ap'),
      costOfDesign(
        scores,
        byFeature(() => 'ap'),
      ),
    ],
    [t('total.class'), costOfDesign(scores, design)],
    [t('total.best', { count }), best],
  ] as const);
</script>

<ul>
  {#each totals as [label, cost] (label)}
    <li class={{ 'text-ok': cost === best }}>{label} <b class="tabular">{euros(cost)}</b></li>
  {/each}
</ul>
<p class="text-accent">{shopText('takeaway')}</p>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1em;
    justify-content: space-between;
    padding: 0 0.3em;
  }
  ul,
  p {
    font-weight: 650;
    line-height: 1.2;
  }
  b {
    font-size: var(--type-xl);
    font-weight: 850;
  }
  p {
    font-size: var(--type-m);
    text-align: center;
  }
</style>
