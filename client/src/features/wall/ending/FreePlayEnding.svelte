<script lang="ts">
  import type { Snippet } from 'svelte';
  import { capEvidenceOf } from '#shared/analysis/trade-off.ts';
  import { isActChapter } from '#shared/story/chapter-scope.ts';
  import Fitted from '../../frame/Fitted.svelte';
  import Frame from '../../frame/Frame.svelte';
  import { isComplete, loadPublic, StoryLoader } from '../../story/story-loader.svelte.ts';
  import StorySummary from '../../story/StorySummary.svelte';
  import { capConclusion } from '../../story/conclusion/trade-off-text.ts';
  import { factText, phaseTitle } from '#client/src/text/narrative/fact-text.ts';
  import { closingRuns, onlyRunsTurns, SHOWN_RUNS_MAX } from './closing-runs.ts';
  import { t } from '../messages.ts';
  import TradeOffColumn from './TradeOffColumn.svelte';

  /** The end of a class without lessons: what each system kept and paid or, failing that, its last chapters. */
  const { id, replays }: { readonly id: string; readonly replays: Snippet } = $props();

  const loader = new StoryLoader(
    () => id,
    loadPublic,
    () => true,
  );
  const story = $derived(loader.loaded?.story ?? null);
  const chapters = $derived(story?.chapters.filter(isActChapter) ?? []);
  const runs = $derived(closingRuns(chapters));
  const turns = $derived(onlyRunsTurns(chapters));
  const evidence = $derived(capEvidenceOf(runs.map(({ tradeOff }) => tradeOff)));
  const omitted = $derived(chapters.length - (runs.length > 0 ? runs.length : SHOWN_RUNS_MAX));
  const isReviewing = $derived(loader.loaded === null ? loader.failure === null : !isComplete(loader.loaded));
</script>

<Frame where={[t('summary')]} progress={{ share: 1 }} headline={{ text: t('over') }} isPage>
  <div class="ending">
    <Fitted>
      {#if runs.length > 0 || turns.length > 0}
        <div class="columns">
          {#each runs as run (run.id)}<TradeOffColumn {run} />{/each}
          {#if turns.length > 0}
            <dl>
              {#each turns as { phase, fact } (phase)}
                <dt>{phaseTitle(phase)}</dt>
                <dd>{factText(fact)}</dd>
              {/each}
            </dl>
          {/if}
        </div>
      {:else if story !== null && chapters.length > 0}
        <StorySummary
          loaded={{ story: { ...story, chapters: chapters.slice(-SHOWN_RUNS_MAX) }, own: null }}
          target={null}
        />
      {/if}
    </Fitted>
    <footer>
      <p class="conclusion" role="status">
        {#if isReviewing}{t('reviewing')}{:else if evidence !== null}{capConclusion(evidence)}{/if}
      </p>
      <div class="replays">
        <h2>{t('replays')}</h2>
        {#if omitted > 0}<p>{t('moreRuns', { count: omitted })}</p>{/if}
      </div>
      {@render replays()}
    </footer>
  </div>
</Frame>

<style>
  .ending {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.7em;
  }
  .columns {
    display: grid;
    grid-template-rows: auto 1fr 1fr;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 0.5em 0.7em;
  }
  dl {
    display: grid;
    grid-area: span 3 / span 2;
    grid-template-columns: auto minmax(0, 1fr);
    align-content: center;
    gap: 0.5em 0.7em;
    padding-left: 0.7em;
    font-size: var(--type-m);
  }
  dt {
    color: var(--accent);
    font-weight: 700;
  }
  footer {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto 6.8em;
    align-items: center;
    gap: 0.7em;
  }
  .conclusion {
    font-size: var(--type-l);
    font-weight: 750;
  }
  .replays {
    text-align: end;
  }
  h2 {
    font-size: var(--type-m);
  }

  @media (orientation: portrait) {
    .columns {
      grid-template: none / repeat(auto-fit, minmax(12em, 1fr));
      grid-auto-flow: row;
    }
    dl {
      grid-area: auto / 1 / auto / -1;
      padding-left: 0;
    }
  }
</style>
