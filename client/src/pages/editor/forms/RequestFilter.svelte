<script lang="ts">
  import type { OperationFilter } from '#shared/teaching/grading/fact.ts';
  import Select from '../fields/Select.svelte';
  import ValueInput from '../fields/ValueInput.svelte';
  import { getSession } from '../session.svelte.ts';
  import { keysOf, placesOf } from '../steps.ts';
  import { labelledOptions, plainOptions, type Option } from '../values.ts';
  import { t } from '../text/conditions/messages.ts';

  /** Picks the requests that a rule is about. */
  let {
    which,
    onchange,
  }: { readonly which: OperationFilter; readonly onchange: (which: OperationFilter) => void } = $props();

  const session = getSession();
  const { script } = $derived(session.lesson);
  const kinds = $derived([...new Set(script.steps.flatMap((step) => ('key' in step ? [step.do] : [])))]);

  function orAny<T>(options: readonly Option<T>[]): Option<T | undefined>[] {
    return [[undefined, t('any')], ...options];
  }
</script>

<Select
  label={t('labels.kind')}
  width={5}
  options={orAny(plainOptions(kinds))}
  value={which.kind}
  onchange={(kind) => onchange({ ...which, kind })}
/>
<Select
  label={t('labels.at')}
  width={4}
  options={orAny(plainOptions(placesOf(script)))}
  value={which.at}
  onchange={(at) => onchange({ ...which, at })}
/>
<Select
  label={t('labels.phase')}
  width={10}
  options={orAny(labelledOptions(['before', 'during', 'after'] as const, (phase) => t(`phases.${phase}`)))}
  value={which.phase}
  onchange={(phase) => onchange({ ...which, phase })}
/>
<Select
  label={t('labels.key')}
  width={6}
  options={orAny(plainOptions(keysOf(script)))}
  value={which.key}
  onchange={(key) => onchange({ ...which, key })}
/>
<ValueInput
  label={t('labels.value')}
  placeholder={t('any')}
  value={which.value}
  onchange={(value) => onchange({ ...which, value })}
/>
