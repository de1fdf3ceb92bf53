<script lang="ts">
  import type { OutcomeFilter } from '#shared/teaching/grading/fact.ts';
  import {
    describeOutcome,
    OUTCOME_KINDS,
    outcomeKindOf,
    OUTCOMES,
    type OutcomeKind,
  } from '../conditions.ts';
  import ItemsInput from '../fields/ItemsInput.svelte';
  import Select from '../fields/Select.svelte';
  import ValueInput from '../fields/ValueInput.svelte';
  import { labelledOptions } from '../values.ts';
  import { t } from '../text/conditions/messages.ts';

  /** Picks how the requests of a rule end. */
  let {
    outcome,
    onchange,
  }: { readonly outcome: OutcomeFilter; readonly onchange: (outcome: OutcomeFilter) => void } = $props();

  const kind = $derived(outcomeKindOf(outcome));

  function pick(picked: OutcomeKind): void {
    onchange(picked === 'returns' ? { got: null } : picked === 'items' ? { got: [] } : OUTCOMES[picked]);
  }
</script>

<Select
  label={t('labels.outcome')}
  width={12}
  options={labelledOptions(OUTCOME_KINDS, (one) => t(`outcomes.${one}`))}
  value={kind}
  other={describeOutcome(outcome)}
  onchange={pick}
/>
{#if kind === 'returns' || kind === 'items'}
  {#if Array.isArray(outcome.got)}
    <ItemsInput items={outcome.got} onchange={(got) => onchange({ got })} />
  {:else}
    <ValueInput
      label={t('labels.got')}
      value={outcome.got}
      onchange={(got) => onchange({ got: got ?? null })}
    />
  {/if}
{/if}
