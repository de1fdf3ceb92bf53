<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import { sacrificeOf } from '#shared/boards/canvas/comparison.ts';
  import type { PaintingSteps } from '#shared/boards/canvas/painting-steps.ts';
  import type { SystemChoice, UseVote } from '#shared/boards/canvas/votes.ts';
  import type { CanvasView } from '#shared/wire/canvas.ts';
  import CanvasGrid from '#client/src/diagrams/canvas/CanvasGrid.svelte';
  import MarkIcon from '#client/src/diagrams/canvas/MarkIcon.svelte';
  import Frame from '../../../frame/Frame.svelte';
  import Turnout from '../../../slides/Turnout.svelte';
  import VoteChart from '#client/src/ui/VoteChart.svelte';
  import { comparisonHeadline, comparisonTitle } from './comparison-headline.ts';
  import {
    choiceTakeaway,
    largestCost,
    policyName,
    roundOfRun,
    systemOrigin,
    votesForSystem,
  } from './comparison-text.ts';
  import { t } from './messages.ts';
  import { runMarks } from './run-marks.ts';

  /** The class's own strokes and faults on each system, side by side, and which of them it would use. */
  type Props = {
    readonly comparison: CanvasView['comparison'];
    readonly steps: PaintingSteps | undefined;
    readonly isHidden?: boolean;
    readonly choices?: readonly SystemChoice[];
    readonly openVote?: UseVote | null;
    readonly frame?: Partial<Omit<ComponentProps<typeof Frame>, 'headline' | 'children'>>;
    /** Shown below the systems. */
    readonly children?: Snippet;
  };
  const {
    comparison,
    steps,
    isHidden = false,
    choices = [],
    openVote = null,
    frame,
    children,
  }: Props = $props();

  const latestChoice = $derived(choices.at(-1));
</script>

<Frame where={[comparisonTitle(comparison)]} headline={comparisonHeadline(comparison, openVote)} {...frame}>
  {#if comparison !== null && comparison !== 'failed'}
    <div class="board">
      <ul class={{ compact: choices.length > 0 }}>
        {#each comparison.runs as run, place (run.system)}
          {const { kind, text } = $derived(largestCost(run))}
          {const setup = $derived(roundOfRun(comparison.runs, place))}
          <li>
            <hgroup>
              {#if setup}
                <p class="text-soft">
                  {systemOrigin(setup, steps)}
                </p>
              {/if}
              <h2>{policyName(run.system) ?? run.system}</h2>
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
      {#if openVote !== null}
        <div role="status"><Turnout {...openVote.answered ?? { count: 0, of: 0 }} /></div>
      {:else if latestChoice !== undefined}
        <p class="takeaway">{choiceTakeaway(latestChoice)}</p>
      {/if}
      {@render children?.()}
    </div>
  {/if}
</Frame>

<style>
  .board {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.4em;
  }
  ul {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    grid-template-rows: auto minmax(0, 1fr) auto auto auto;
    gap: 0 0.7em;
  }
  /* The votes take room from the text as well as from the pictures. */
  .compact {
    font-size: var(--type-s);
  }
  li {
    display: grid;
    grid-row: 1 / -1;
    grid-template-rows: subgrid;
    gap: 0.25em;
    padding: 0.45em 0.5em 0.2em;
    border: 1px solid var(--line);
    border-radius: 0.75em;
    background: var(--surface);
    text-align: center;
  }
  @supports not (grid-template-rows: subgrid) {
    li {
      grid-template-rows: inherit;
    }
  }
  h2,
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
