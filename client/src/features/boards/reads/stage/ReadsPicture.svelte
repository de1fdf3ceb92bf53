<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { bidderOf, currentPrice } from '#shared/boards/reads/auction.ts';
  import { CHOICES, rightPredictionOf } from '#shared/boards/reads/model.ts';
  import type { RoundView } from '#shared/wire/round.ts';
  import LiveStage from '../../../../diagrams/stage/live/LiveStage.svelte';
  import type { LiveCluster } from '../../../../live/live-cluster.svelte.ts';
  import { t as readsText } from '../messages.ts';
  import PredictionChart from '../PredictionChart.svelte';
  import ResultPlot from '../ResultPlot.svelte';
  import ResultTable from '../ResultTable.svelte';
  import { priceText, waitText } from '../texts.ts';
  import { t } from './messages.ts';

  /** The cluster beside the price or the prediction, and after the reveal the result. */
  type Props = Pick<ComponentProps<typeof LiveStage>, 'children'> & {
    readonly live: LiveCluster;
    readonly round: RoundView<'reads'>;
    readonly names: Readonly<Record<string, string>>;
  };
  const { live, round, names, children }: Props = $props();

  const { progress, voters, summary, plot } = $derived(round.content);
  const { simulation, situation } = $derived(live.pastView ?? live);
  const price = $derived(situation && simulation && currentPrice(simulation.world));
  const isNow = $derived(live.pastView === null);
</script>

<div class="room">
  <div class="picture">
    {#if summary !== null && isNow}
      <div class="result">
        {#if plot === null}<ResultTable {summary} />{:else}<ResultPlot {plot} {summary} />{/if}
      </div>
      {#if voters > 0}
        <aside class="votes">
          <h2>{readsText('predicted')}</h2>
          <PredictionChart votes={summary.votes} right={rightPredictionOf(summary)} />
        </aside>
      {/if}
    {:else if simulation !== null}
      <div>
        <LiveStage
          {simulation}
          trace={isNow ? live.trace : null}
          revision={situation}
          staging={{ outsideSender: bidderOf }}
          {situation}
          feed={isNow ? live.feed : null}
          networkView={(live.pastView ?? live).networkView}
          statusText={(service) => t(`status.${service}`)}
          {names}
          {children}
        />
      </div>
      {#if round.phase === 'predict' && isNow}
        <aside class="question">
          <PredictionChart votes={null} />
          <p class="text-soft">{t('voters', { voters })}</p>
        </aside>
      {:else if isNow}
        <aside class="tabular">
          <section class="tint-accent">
            <h2>{t('currentPrice')}</h2>
            <p class="price">{price === null ? '–' : priceText(price)}</p>
          </section>
          {#each CHOICES as choice (choice)}
            {@const { answers, errors, medianMs } = progress[choice]}
            <section>
              <h2>{readsText(`choice.${choice}`)}</h2>
              <p class="text-soft">{readsText('column.median')}</p>
              <p class="wait">{answers === 0 ? '–' : waitText(medianMs)}</p>
              <p>{t('answers', { answers })}</p>
              <p class={errors > 0 ? 'text-fail text-strong' : 'text-soft'}>{t('errors', { errors })}</p>
            </section>
          {/each}
        </aside>
      {/if}
    {/if}
  </div>
</div>

<style>
  .room {
    height: 100%;
    container-type: size;
  }
  .picture {
    display: grid;
    grid-auto-flow: column;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.6em;
    height: 100%;
  }
  .result {
    --figures: 1.5em;
    display: grid;
  }
  aside {
    display: grid;
    align-content: center;
    gap: 0.4em;
    width: 10em;
    line-height: 1.2;
  }
  .votes {
    width: 15em;
  }
  .question {
    width: 20em;
    font-size: var(--type-l);
  }
  section {
    padding: 0.35em;
    border: 0.08em solid var(--line);
    border-radius: 0.45em;
    text-align: center;
  }
  h2 {
    font-size: 1em;
  }
  .price,
  .wait {
    font-size: var(--type-2xl);
    font-weight: 850;
  }
  .price {
    font-size: var(--type-4xl);
  }

  @container (orientation: portrait) {
    .picture {
      --overhang: 0em;
      grid-auto-flow: row;
    }
    aside,
    .votes,
    .question {
      width: auto;
    }
    .tabular {
      grid-auto-columns: minmax(0, 1fr);
      grid-auto-flow: column;
    }
  }
</style>
