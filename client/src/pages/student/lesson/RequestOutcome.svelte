<script lang="ts">
  import { standingOf } from '../../../text/operations.ts';
  import OutcomeMark from '../../../ui/OutcomeMark.svelte';
  import Term from '../Term.svelte';
  import { isRead, valuesText } from '../fate-words.ts';
  import { student } from '../words.ts';
  import type { LatestRequest } from './lesson-activity.svelte.ts';
  import { lessonWords as t } from './words.ts';

  /** What became of a request: in plain words first, then the error as the real client words it. */
  let { request }: { readonly request: LatestRequest } = $props();

  const { record } = $derived(request);
  const standing = $derived(record === null ? 'open' : standingOf(record));
  const sentence = $derived.by(() => {
    if (record === null || standing !== 'ok') return t.outcome[standing];
    if (record.result?.applied === false) return t.notApplied;
    return isRead(record) ? t.got(valuesText(record.result)) : t.outcome.ok;
  });
  const details = $derived.by(() => {
    if (record === null) return '';
    const hasNotes = standing === 'ok' && !isRead(record) && record.result?.applied !== false;
    const notes = hasNotes && record.result !== null ? student.result(record.kind, record.result) : '';
    return notes || record.reason;
  });
</script>

<section class={['card', standing]} aria-labelledby="request-title" data-outcome={standing}>
  <h3 id="request-title">
    {request.isMine ? t.yourRequest : t.lastRequest}: <bdi>{request.label}</bdi>
  </h3>
  <p class="sentence"><OutcomeMark outcome={standing} size={26} />{sentence}</p>
  {#if details !== ''}<p>{details}</p>{/if}
  {#if record !== null && record.error !== null && standing !== 'open'}
    <p class="error"><samp><Term text={record.error} kind="error" /></samp></p>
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
