<script lang="ts">
  import { OUTCOME_MARKS, outcomeOf } from '../../../../../shared/describe/outcome.ts';
  import { outcomeWords } from '../../../../../shared/describe/outcome-words.ts';
  import { returnsValue } from '../../../../../shared/describe/request-words.ts';
  import { valuesText } from '../../../../../shared/describe/values.ts';
  import { sentence } from '../../../text/format.ts';
  import OutcomeMark from '../../../ui/OutcomeMark.svelte';
  import Term from '../glossary/Term.svelte';
  import { ownResultText } from '../requests/request-text.ts';
  import type { LatestRequest } from './lesson-activity.svelte.ts';
  import { lessonWords as t } from './words.ts';

  /** What became of a request: in plain words first, then the error as the real client words it. */
  let { request }: { readonly request: LatestRequest } = $props();

  const { record } = $derived(request);
  const outcome = $derived(record === null ? null : outcomeOf(record));
  const kind = $derived(outcome?.kind ?? 'pending');
  const mark = $derived(OUTCOME_MARKS[kind]);
  const isRead = $derived(record !== null && returnsValue(record.kind));
  const headline = $derived.by(() => {
    if (outcome?.kind === 'ok' && isRead) return t.got(valuesText(outcome.values));
    const { long, meaning } = outcomeWords[kind];
    return kind === 'unknown' || kind === 'not-applied' ? `${sentence(long)} ${meaning}` : sentence(long);
  });
  const details = $derived.by(() => {
    if (record === null) return '';
    const notes =
      kind === 'ok' && !isRead && record.result !== null ? ownResultText(record.kind, record.result) : '';
    return notes || record.reason;
  });
</script>

<section class={['card', mark]} aria-labelledby="request-title" data-outcome={mark}>
  <h3 id="request-title">
    {request.isMine ? t.yourRequest : t.lastRequest}: <bdi>{request.label}</bdi>
  </h3>
  <p class="sentence"><OutcomeMark outcome={mark} size={26} />{headline}</p>
  {#if details !== ''}<p>{details}</p>{/if}
  {#if record !== null && record.error !== null}
    <p class="error"><samp><Term text={record.error} kind="error" outcomeClass={record.class} /></samp></p>
  {/if}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    border: 2px solid var(--pending);
  }
  .ok {
    border-color: var(--ok);
  }
  .fail {
    border-color: var(--fail);
  }
  .info {
    border-color: var(--info);
  }
  h3 {
    color: var(--ink-soft);
    font-size: var(--text-s);
    font-weight: 500;
    text-wrap: wrap;
  }
  bdi {
    font-weight: 700;
  }
  .sentence {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-2);
    font-size: var(--text-l);
    font-weight: 750;
    line-height: 1.3;
  }
  .error {
    color: var(--ink-soft);
    font-size: var(--text-xs);
  }
</style>
