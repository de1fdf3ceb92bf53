<script lang="ts">
  import { OUTCOME_MARKS, type OutcomeClass } from '../../../../../shared/describe/outcome.ts';
  import type { SceneOutcome, SceneRequest, Tone } from '../../../../../shared/scene/model.ts';
  import MeterView from '../parts/MeterView.svelte';
  import NoteLine from '../parts/NoteLine.svelte';
  import SceneIcon from '../parts/SceneIcon.svelte';
  import ValueChip from '../parts/ValueChip.svelte';
  import { pictureWords as words } from './words.ts';

  type Props = {
    readonly request: SceneRequest;
    /** Its card stands for several nodes. */
    readonly namesSender: boolean;
  };
  const { request, namesSender }: Props = $props();

  const STYLES: Readonly<Record<OutcomeClass | 'planned', { icon: SceneOutcome; tone: Tone }>> = {
    planned: { icon: 'planned', tone: 'plain' },
    open: { icon: 'waiting', tone: 'plain' },
    ok: { icon: 'ok', tone: 'good' },
    fail: { icon: 'refused', tone: 'bad' },
    info: { icon: 'unanswered', tone: 'warning' },
  };
  /** For planned requests, and for older servers during an upgrade, which send no `outcomeKind`. */
  const FATE_MARKS = {
    planned: 'planned',
    waiting: 'open',
    ok: 'ok',
    refused: 'fail',
    unanswered: 'info',
  } as const;
  const { icon, tone } = $derived(
    STYLES[request.outcomeKind == null ? FATE_MARKS[request.fate] : OUTCOME_MARKS[request.outcomeKind]],
  );
</script>

<div class={['bubble', icon]} data-tone={tone}>
  <div class="line">
    <span class="label">
      {#if request.order !== null}<span class="order">{words.ordinal(request.order)}</span>{/if}
      {#if namesSender}{request.sender}:{/if}
      {request.label}
    </span>
    {#if request.outcome !== null}
      <span class="outcome">
        <span class="verdict"><SceneIcon name={icon} />{request.outcome}</span>
        {#each request.got as value, i (i)}<ValueChip {value} />{/each}
      </span>
    {/if}
  </div>
  {#each request.notes as note, i (i)}<NoteLine {note} />{/each}
  {#if request.meter !== null}<MeterView
      meter={request.meter}
      isInline={request.meter.kind === 'count'}
    />{/if}
  {#if request.anomaly !== null}
    <div class="anomaly"><SceneIcon name="anomaly" />{request.anomaly}</div>
  {/if}
</div>

<style>
  .bubble {
    position: relative;
    padding: 0.2em 0.3em;
    border: 0.1em solid var(--tone);
    border-radius: 0.5em;
    background: var(--surface);
    transition: border-color var(--move);
    animation: appear var(--move) ease-out;
  }
  /* The first request under a node points at it. */
  .bubble:first-child::before {
    position: absolute;
    bottom: 100%;
    left: calc(50% - 0.45em);
    border: 0.45em solid transparent;
    border-top: 0;
    border-bottom-color: var(--tone);
    content: '';
  }
  .planned,
  .waiting {
    border-style: dashed;
  }
  .line,
  .outcome {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1em 0.4em;
    align-items: baseline;
    justify-content: center;
  }
  .label {
    font-weight: 700;
  }
  .order {
    color: var(--ink-faint);
    font-weight: 500;
  }
  .verdict {
    color: var(--tone);
    font-weight: 800;
  }
  .anomaly {
    margin-top: 0.15em;
    padding: 0.05em 0.2em;
    border-radius: 0.3em;
    background: var(--fail);
    color: var(--on-ink);
    font-weight: 700;
  }
  @keyframes appear {
    from {
      opacity: 0;
      transform: scale(0.7);
    }
  }
</style>
