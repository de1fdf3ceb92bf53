<script lang="ts">
  import { operationText, outcomeWords, standingOf } from '../../text/operations.ts';
  import { fate, isRead } from './fate-words.ts';
  import type { SeenOperation } from './fate.ts';
  import { student as t } from './words.ts';
  import OutcomeMark from '../../ui/OutcomeMark.svelte';
  import Term from './Term.svelte';

  /** One operation: what became of it in a plain sentence, why, and then the real client's own words. */
  type Props = { readonly record: SeenOperation; readonly now: number; readonly brief?: boolean };
  let { record, now, brief = false }: Props = $props();

  const standing = $derived(standingOf(record));
  const word = $derived(outcomeWords[standing].word);
  const time = $derived(
    record.returned === null
      ? t.waits(Math.max(0, now - record.invoked))
      : t.took(record.returned - record.invoked),
  );
  const result = $derived(
    standing === 'ok' && record.result !== null ? t.result(record.kind, record.result) : '',
  );
  const sentence = $derived(standing === 'open' ? fate.waits : fate[standing](record));
  const reason = $derived(record.since === '' ? record.reason : record.since);
</script>

<div class={['operation', standing, { brief }]} data-outcome={standing}>
  <OutcomeMark outcome={standing} size={brief ? 24 : 26} />
  <div class="body">
    <p class="line">
      <span class="request">{brief && standing !== 'open' ? sentence : operationText(record)}</span>
      <b class="word"><Term text={word} /></b>
      <span class="time tabular">{time}</span>
    </p>
    {#if result !== '' && !(brief && isRead(record))}<p class="result">{result}</p>{/if}
    {#if !brief && (standing === 'info' || standing === 'fail')}<p>{sentence}</p>{/if}
    {#if reason !== ''}<p class="reason">{reason}</p>{/if}
    {#if record.error !== null && standing !== 'open'}
      <p class="error"><samp><Term text={record.error} kind="error" /></samp></p>
    {/if}
  </div>
</div>

<style>
  .operation {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-3);
  }
  .body {
    min-width: 0;
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-2);
  }
  .request {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .word {
    padding: 0 0.5em;
    border-radius: var(--radius-pill);
    font-size: var(--text-s);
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
  .time {
    font-size: var(--text-s);
    color: var(--ink-faint);
  }
  .result {
    font-weight: 650;
    overflow-wrap: anywhere;
  }
  .error {
    overflow-wrap: anywhere;
    font-size: var(--text-s);
    color: var(--ink-soft);
  }
  .reason {
    font-size: var(--text-s);
  }
  .brief .error,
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
