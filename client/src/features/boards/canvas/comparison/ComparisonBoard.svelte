<script lang="ts">
  import type { Snippet } from 'svelte';
  import { sacrificeOf } from '#shared/boards/canvas/comparison.ts';
  import type { SystemChoice, UseVote } from '#shared/boards/canvas/votes.ts';
  import type { CanvasView } from '#shared/wire/canvas.ts';
  import CanvasGrid from '../../../../diagrams/canvas/CanvasGrid.svelte';
  import MarkIcon from '../../../../diagrams/canvas/MarkIcon.svelte';
  import Canvas from '../../../slides/Canvas.svelte';
  import VoteChart from '../../../../ui/VoteChart.svelte';
  import { roundTitle } from '../../../round/round-title.ts';
  import {
    conclusionOf,
    isOfRegions,
    largestCost,
    policyName,
    roundOfRun,
    votesForSystem,
  } from './comparison-text.ts';
  import { t } from './messages.ts';
  import { runMarks } from './run-marks.ts';

  /** The class's own strokes and faults on each system, side by side, and which of them it would use. */
  type Props = {
    readonly comparison: CanvasView['comparison'];
    readonly isHidden?: boolean;
    readonly choices?: readonly SystemChoice[];
    readonly openVote?: UseVote | null;
    readonly corner?: Snippet;
  };
  const { comparison, isHidden = false, choices = [], openVote = null, corner }: Props = $props();

  const latestChoice = $derived(choices.at(-1));
</script>

<Canvas>
  {#if comparison === null || comparison === 'failed'}
    <h2 class="waiting">{comparison === null ? t('replaying') : t('failed')}</h2>
  {:else}
    <div class="board">
      <div class="top">
        <div>
          {#if openVote === null}
            {#if choices.length === 0}<p class="title">
                {t(isOfRegions(comparison.runs) ? 'title.two' : 'title', { strokes: comparison.strokes })}
              </p>{/if}
            <h2>
              {conclusionOf(comparison.runs.map((run) => ({ ...run, sacrifice: sacrificeOf(run) })))}
            </h2>
          {:else}
            <p class="title tabular" role="status">
              {t('answered', openVote.answered ?? { count: 0, of: 0 })}
            </p>
            <h2>{t(`question.${openVote.about}`)}</h2>
          {/if}
        </div>
        {@render corner?.()}
      </div>
      <ul class={{ compact: choices.length > 0 }}>
        {#each comparison.runs as run, place (run.system)}
          {@const { kind, text } = largestCost(run)}
          {@const setup = roundOfRun(comparison.runs, place)}
          <li>
            <hgroup>
              {#if setup}<p class="text-soft">{roundTitle(setup.id)}</p>{/if}
              <h3>{policyName(run.system) ?? run.system}</h3>
            </hgroup>
            <div class="room">
              {#if !isHidden}
                <div class="picture">
                  <CanvasGrid size={comparison.picture.size} colours={run.colours} marks={runMarks(run)} />
                </div>
              {/if}
            </div>
            <p class={['cost', kind === 'kept' ? 'text-ok' : 'text-fail']}><MarkIcon {kind} /> {text}</p>
            <p class="sacrifice">{t(`sacrifice.${sacrificeOf(run) ?? 'none'}`)}</p>
            {#if choices.length > 0}<VoteChart {...votesForSystem(choices, place)} />{/if}
          </li>
        {/each}
      </ul>
      {#if latestChoice !== undefined && openVote === null}
        <p class="takeaway">{t(`takeaway.${latestChoice.use}`)}</p>
      {/if}
    </div>
  {/if}
</Canvas>

<style>
  .waiting {
    place-self: center;
  }
  .board {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.6em;
    padding-top: 0.3em;
  }
  .top {
    display: flex;
    gap: 1em;
    align-items: center;
    justify-content: space-between;
  }
  .title {
    font-size: var(--type-l);
    font-weight: 650;
  }
  h2 {
    color: var(--accent);
    font-size: var(--type-xl);
    font-weight: 850;
  }
  ul {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: 0.7em;
  }
  /* The votes take room from the text as well as from the pictures. */
  .compact {
    font-size: var(--type-s);
  }
  li {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr) auto auto;
    gap: 0.35em;
    padding: 0.5em;
    border-radius: 0.7em;
    background: var(--surface);
    text-align: center;
  }
  h3,
  .sacrifice {
    font-size: var(--type-l);
    font-weight: 800;
  }
  .room {
    display: grid;
    place-items: center;
    container-type: size;
  }
  .picture {
    width: 97cqmin;
  }
  .cost {
    font-size: var(--type-m);
    font-weight: 750;
  }
  .takeaway {
    text-align: center;
    font-weight: 750;
  }
</style>
