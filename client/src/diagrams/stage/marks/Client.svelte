<script lang="ts">
  import type { SceneRequest } from '#shared/scene/model.ts';
  import MeterView from '../parts/MeterView.svelte';
  import NoteLine from '../parts/NoteLine.svelte';
  import SceneIcon from '../parts/SceneIcon.svelte';
  import { TONE_COLOURS } from '../parts/tones.ts';
  import ValueChip from '../parts/ValueChip.svelte';
  import { stageWords as words } from '../words.ts';
  import { outcomeStyleOf } from './styles.ts';

  /** A person with what they asked and what they were told. What is still to come already takes its room. */
  type Props = {
    readonly requests: readonly SceneRequest[];
    /** False where the node's own card is the person. */
    readonly hasPerson: boolean;
    readonly isNamed: boolean;
    readonly showsVerdicts: boolean;
    readonly acknowledgementsOf: (request: SceneRequest) => number;
    readonly stateOf: (request: SceneRequest) => { waitedMs: number | null } | null;
  };
  const { requests, hasPerson, isNamed, showsVerdicts, acknowledgementsOf, stateOf }: Props = $props();

  /** A failure that took this long says so. */
  const LONG_MS = 1000;
  const hiddenUnless = (isShown: boolean): string | null => (isShown ? null : 'hidden');
</script>

<div
  class="client"
  class:wide={isNamed}
  style:visibility={hiddenUnless(requests.some((request) => stateOf(request) !== null))}
>
  {#each requests as request, i (request.id)}
    {@const state = stateOf(request)}
    {@const waitedMs = state?.waitedMs ?? null}
    {@const isAnswered = state !== null && waitedMs === null}
    {@const { icon, tone } = outcomeStyleOf(request)}
    {@const ms = request.timing?.ms ?? 0}
    <div class="request" data-tone={tone} style:visibility={hiddenUnless(state !== null)}>
      <b class="label">
        {#if hasPerson && i === 0}<span class="person"><SceneIcon name="client" /></span>{/if}
        <span>
          {#if request.order !== null}<span class="order">{words.ordinal(request.order)}</span>{/if}
          {#if (isNamed && i === 0) || request.isFromOutside}<bdi class="order">{request.sender}:</bdi>{/if}
          <bdi>{request.label}</bdi>
        </span>
      </b>
      {#if request.outcome !== null}
        <div class="outcome">
          {#if waitedMs !== null}<b class="timer tabular" class:passing={request.fate !== 'waiting'}
              ><SceneIcon name="waiting" />{words.waiting(waitedMs)}</b
            >{/if}
          {#if request.fate !== 'waiting'}
            <div class="answer" style:visibility={hiddenUnless(isAnswered)}>
              <b style:color={TONE_COLOURS[tone]}
                ><SceneIcon
                  name={icon}
                />{request.outcome}{#if request.fate === 'unanswered' && ms >= LONG_MS && request.meter?.kind !== 'bar'}{words.after(
                    ms,
                  )}{/if}</b
              >
              {#each request.got as value, j (j)}<ValueChip {value} />{/each}
            </div>
          {/if}
        </div>
      {/if}
      <div class="details" style:visibility={hiddenUnless(isAnswered || (state !== null && showsVerdicts))}>
        {#each request.notes as note, j (j)}<NoteLine {note} />{/each}
        {#if request.meter !== null}<MeterView
            meter={request.meter}
            countSoFar={state === null || isAnswered || showsVerdicts ? null : acknowledgementsOf(request)}
          />{/if}
        {#if request.anomaly !== null}
          <b class="anomaly tint-fail text-fail" style:visibility={hiddenUnless(showsVerdicts)}
            ><SceneIcon name="anomaly" />{request.anomaly}</b
          >
        {/if}
      </div>
    </div>
  {/each}
</div>

<style>
  .client,
  .request,
  .details,
  .outcome {
    display: grid;
    justify-items: center;
  }
  .client {
    gap: 0.25em;
    max-width: 11em;
    padding: 0.15em 0.35em 0.2em;
    border-radius: 0.55em;
    background: var(--ground);
    box-shadow: inset 0 0 0 0.05em var(--line-strong);
    overflow-wrap: break-word;
  }
  .wide {
    max-width: none;
    padding-block: 0.05em;
  }
  .wide .request {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.4em;
    align-items: center;
    justify-content: center;
  }
  .wide .person {
    font-size: var(--type-l);
  }
  .label,
  .answer {
    display: flex;
    gap: 0.1em 0.2em;
    align-items: center;
    justify-content: center;
  }
  .answer {
    flex-wrap: wrap;
  }
  .person {
    margin: 0 -0.25em 0 -0.1em;
    font-size: var(--type-xl);
    line-height: 1;
  }
  .person :global(svg) {
    fill: currentColor;
    stroke-width: 0;
  }
  .order {
    color: var(--ink-faint);
    font-weight: 500;
  }
  .outcome > * {
    grid-area: 1 / 1;
    align-self: start;
  }
  .timer {
    color: var(--pending);
    white-space: nowrap;
  }
  /* While an answer is on its way, the timer must not widen the box. */
  .passing {
    position: absolute;
  }
  /* Beside its request, it has only the answer's room. Text that does not fit wraps out of sight, leaving the icon. */
  .wide .outcome {
    position: relative;
  }
  .wide .passing {
    display: flex;
    flex-wrap: wrap;
    gap: 10em 0;
    align-items: center;
    width: 100%;
    max-height: 100%;
    overflow: hidden;
  }
  .anomaly {
    margin-top: 0.1em;
    padding: 0.05em 0.3em;
    border: 0.08em solid;
    border-radius: 0.3em;
  }
</style>
