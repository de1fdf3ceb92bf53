<script lang="ts">
  import type { SceneRequest } from '#shared/scene/model.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from '../messages.ts';
  import MeterView from '../parts/MeterView.svelte';
  import NoteLine from '../parts/NoteLine.svelte';
  import SceneIcon from '../parts/SceneIcon.svelte';
  import { TONE_COLOURS } from '../parts/tones.ts';
  import ValueChip from '../parts/ValueChip.svelte';
  import { outcomeStyleOf } from './styles.ts';

  /** Requests, each with its order, its rule and its outcome. What is still to come already takes its room. */
  type Props = {
    readonly requests: readonly SceneRequest[];
    /** Each says who sent it. */
    readonly isNamed: boolean;
    /** Each is a line across the picture, instead of a card at its node. */
    readonly isLines?: boolean;
    readonly showsVerdicts: boolean;
    readonly acknowledgementsOf: (request: SceneRequest) => number;
    readonly stateOf: (request: SceneRequest) => { waitedMs: number | null } | null;
  };
  const { requests, isNamed, isLines = false, showsVerdicts, acknowledgementsOf, stateOf }: Props = $props();

  /** A failure that took this long says so. */
  const LONG_MS = 1000;
  const hiddenUnless = (isShown: boolean): string | null => (isShown ? null : 'hidden');
  const timerText = (ms: number): string =>
    ms < 1000 ? t('waiting') : t('waitingFor', { seconds: Math.floor(ms / 1000) });
</script>

<div class={['requests', { lines: isLines }]}>
  {#each requests as request (request.id)}
    {const state = $derived(stateOf(request))}
    {const waitedMs = $derived(state?.waitedMs ?? null)}
    {const isAnswered = $derived(state !== null && waitedMs === null)}
    {const { icon, tone } = $derived(outcomeStyleOf(request))}
    {const isHarmed = $derived(request.anomaly !== null && showsVerdicts)}
    <!-- A write's tick is the promise that was broken. A wrong read has only its value to show. -->
    {const isWrongRead = $derived(isHarmed && request.isRead)}
    {const ms = $derived(request.timing?.ms ?? 0)}
    {const isTimed = $derived(
      request.fate === 'unanswered' && ms >= LONG_MS && request.meter?.kind !== 'bar',
    )}
    <div
      class={['request', { open: !isAnswered || request.outcome === null, harmed: isHarmed }]}
      data-tone={tone}
      style:--tone={TONE_COLOURS[tone]}
      style:visibility={hiddenUnless(state !== null)}
    >
      <b>
        {#if request.order !== null}<span class="order">{t('ordinal', { order: request.order })}</span>{/if}
        {#if isNamed}
          <bdi class={{ order: !isLines }}><LessonText text={request.sender} inline />:</bdi>
        {/if}
        <span><LessonText text={request.label} inline /></span>
      </b>
      <div
        class={['details', { empty: request.notes.length === 0 && request.meter === null }]}
        style:visibility={hiddenUnless(isAnswered || (state !== null && showsVerdicts))}
      >
        {#each request.notes as note, j (j)}<NoteLine {note} />{/each}
        {#if request.meter !== null}
          <MeterView
            meter={request.meter}
            isInline={request.meter.kind === 'count'}
            countSoFar={state === null || isAnswered || showsVerdicts ? null : acknowledgementsOf(request)}
          />
        {/if}
      </div>
      {#if request.outcome !== null}
        <div class="outcome">
          <!-- A line is measured before its timer runs, so the timer's last text takes its room from the start. -->
          {#if isLines && request.fate === 'waiting'}
            <b class="timer tabular" style:visibility="hidden"><SceneIcon name="waiting" />{timerText(ms)}</b>
          {/if}
          {#if waitedMs !== null}
            <b class={['timer tabular', { passing: request.fate !== 'waiting' }]}>
              <SceneIcon name="waiting" />{timerText(waitedMs)}
            </b>
          {/if}
          {#if request.fate !== 'waiting'}
            <div class="answer" style:visibility={hiddenUnless(isAnswered)}>
              <b class={{ wrong: isWrongRead }}>
                <SceneIcon name={icon} />{isTimed
                  ? t('after', { outcome: request.outcome, seconds: Math.round(ms / 1000) })
                  : request.outcome}
              </b>
              {#each request.got as value, j (j)}<ValueChip {value} />{/each}
            </div>
          {/if}
        </div>
      {/if}
      {#if request.anomaly !== null}
        <b class="anomaly tint-fail text-fail" style:visibility={hiddenUnless(showsVerdicts)}>
          <SceneIcon name="anomaly" /><LessonText text={request.anomaly} inline />
        </b>
      {/if}
    </div>
  {/each}
</div>

<style>
  .requests {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25em;
    justify-content: center;
  }
  .details,
  .outcome {
    display: grid;
    justify-items: center;
  }
  /* A short outcome and its anomaly share a line. */
  .request {
    display: flex;
    flex: 1 1 8.5em;
    flex-wrap: wrap;
    gap: 0.03em 0.3em;
    place-content: center;
    align-items: center;
    max-width: 13em;
    padding: 0.2em 0.25em;
    border: 0.11em solid var(--tone);
    border-radius: 0.6em;
    background: var(--surface);
  }
  .request > b:first-child {
    width: 100%;
    overflow-wrap: anywhere;
  }
  .open {
    border-color: var(--line-strong);
    border-style: dashed;
  }
  .harmed {
    border-color: var(--fail);
  }
  .details {
    width: 100%;
  }
  .details :global(.meter) {
    justify-self: stretch;
    font-weight: 550;
  }
  .answer {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1em 0.25em;
    align-items: center;
    justify-content: center;
  }
  .answer > b {
    color: var(--tone);
  }
  .answer > .wrong {
    color: var(--ink-soft);
  }
  /* It keeps its room, so that the verdict moves nothing. */
  .wrong > :global(svg) {
    visibility: hidden;
  }
  /* A long cart wraps like a sentence. */
  .answer :global(.chip.list) {
    flex-flow: row wrap;
    gap: 0 0.45em;
    justify-content: center;
    max-width: none;
  }
  .answer :global(.chip.cart) {
    margin: 0;
    border-width: 0.06em;
    border-radius: 0.35em;
  }
  .answer :global(.chip.cart::before),
  .answer :global(.chip.cart::after) {
    content: none;
  }
  .order {
    color: var(--ink-faint);
    font-weight: 500;
  }
  .outcome {
    position: relative;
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
    left: 50%;
    translate: -50%;
  }
  .anomaly {
    padding: 0.05em 0.3em;
    border-radius: 0.3em;
  }
  .lines {
    gap: 0.2em;
  }
  .lines .request {
    flex-basis: 100%;
    column-gap: 0.5em;
    justify-content: end;
    max-width: none;
    padding: 0.15em 0.45em;
  }
  .lines .request > b:first-child {
    flex: auto;
    width: auto;
    text-align: start;
  }
  .lines .details {
    display: flex;
    flex-wrap: wrap;
    column-gap: 0.5em;
    justify-content: end;
    width: auto;
  }
  .lines .details.empty {
    display: none;
  }
  .lines .outcome {
    justify-items: end;
  }
  .lines .passing {
    right: 0;
    left: auto;
    background: var(--surface);
    translate: none;
  }
</style>
