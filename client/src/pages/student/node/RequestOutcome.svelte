<script lang="ts">
  import { OUTCOME_MARKS, outcomeOf, returnsValue } from '#shared/describe/outcome.ts';
  import { outcomeMeaning, outcomeName } from '#shared/describe/outcomes/outcome-text.ts';
  import { duration } from '#client/src/text/format.ts';
  import { operationText } from '#client/src/text/operations.ts';
  import { t } from '../messages.ts';
  import { outcomeSentence } from '../requests/outcome-sentence.ts';
  import type { SeenOperation } from './reasons.ts';
  import OutcomeMark from '#client/src/ui/OutcomeMark.svelte';
  import Term from '../glossary/Term.svelte';
  import { ownResultText } from '../requests/request-text.ts';

  /** What became of a request: a plain sentence, why, and then the real client's own words. */
  type Props = {
    readonly record: SeenOperation;
    readonly now: number;
    /** `entry` names the request, for a list. `brief` is cut to a few lines. */
    readonly form: 'entry' | 'brief';
  };
  const { record, now, form }: Props = $props();

  const isEntry = $derived(form === 'entry');
  const outcome = $derived(outcomeOf(record, now));
  const isPending = $derived(outcome.kind === 'pending');
  const mark = $derived(OUTCOME_MARKS[outcome.kind]);
  const time = $derived(
    outcome.kind === 'pending'
      ? t('waits', { time: duration(outcome.waitedMs) })
      : t('took', { time: duration((record.returned ?? now) - record.invoked) }),
  );
  const result = $derived.by(() => {
    if (outcome.kind === 'not-applied') return outcomeMeaning(outcome.kind);
    return record.result === null ? '' : ownResultText(record.kind, record.result);
  });
  const sentence = $derived(outcomeSentence(record));
  const reason = $derived(record.since === '' ? record.reason : record.since);
</script>

<div class={['operation v-stack break-anywhere', mark, form]} data-outcome={mark}>
  <OutcomeMark outcome={mark} size={form === 'brief' ? 24 : 26} />
  <div>
    <p class="line">
      <span class="request text-strong">{isEntry || isPending ? operationText(record) : sentence}</span>
      <b class="word text-s"><Term text={outcomeName(outcome.kind)} of={outcome.kind} /></b>
      {#if isEntry || isPending}<span class="time tabular text-s text-faint">{time}</span>{/if}
    </p>
    {#if result !== '' && (isEntry || !returnsValue(record.kind))}
      <p class="result text-strong">
        {result}
      </p>
    {/if}
    {#if isEntry && 'cause' in outcome}<p>{sentence}</p>{/if}
    {#if reason !== ''}<p class="reason text-s">{reason}</p>{/if}
    {#if record.error !== null}
      <p class="error text-s text-soft">
        <samp lang="en"><Term text={record.error} kind="error" outcomeClass={record.class} /></samp>
      </p>
    {/if}
  </div>
</div>

<style>
  .operation {
    grid-template-columns: auto minmax(0, 1fr);
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-2);
  }
  .word {
    padding: 0 0.5em;
    border-radius: var(--radius-pill);
  }
  .ok .word {
    background: var(--ok-tint);
    color: var(--ok);
  }
  .fail .word {
    background: var(--fail-tint);
    color: var(--fail);
  }
  .info .word {
    background: var(--info-tint);
    color: var(--info);
  }
  .open .word {
    background: var(--pending-tint);
    color: var(--pending);
  }
  .brief .error,
  .brief .reason,
  .brief .result,
  .brief .request {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
  }
  /* The end of this sentence is its point. */
  .brief .request {
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
  .brief .line {
    flex-wrap: nowrap;
  }
  .brief .word,
  .brief .time {
    flex: none;
    white-space: nowrap;
  }
  .brief .error,
  .brief .result {
    font-size: var(--text-s);
    line-height: 1.3;
  }
  @media (max-height: 42rem) {
    .brief .reason {
      font-size: var(--text-xs);
    }
    .brief .error,
    .brief .result {
      -webkit-line-clamp: 1;
      line-clamp: 1;
    }
  }
  /* The operation matters more than its time, which is in the history. */
  @media (max-width: 26rem) {
    .brief .time {
      display: none;
    }
  }
</style>
