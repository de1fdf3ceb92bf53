<script lang="ts">
  import type { OperationFilter } from '#shared/teaching/grading/fact.ts';
  import type { Measure } from '#shared/teaching/grading/measure.ts';
  import { splitWhich } from '../conditions.ts';
  import NumberInput from '../fields/NumberInput.svelte';
  import Place from '../fields/Place.svelte';
  import Row from '../fields/Row.svelte';
  import Select from '../fields/Select.svelte';
  import WordsInput from '../fields/WordsInput.svelte';
  import { getSession } from '../session.svelte.ts';
  import { keysOf } from '../steps.ts';
  import { labelledOptions, plainOptions } from '../values.ts';
  import { t } from './messages.ts';
  import OutcomeFields from './OutcomeFields.svelte';
  import RequestFilter from './RequestFilter.svelte';

  const MEASURES = ['ops', 'share', 'took', 'got', 'held', 'divergence'] as const;
  type MeasureKind = (typeof MEASURES)[number];

  const session = getSession();
  const { lesson } = $derived(session);
  const { number } = $derived(lesson);
  const options = labelledOptions(MEASURES, (one) => t(`measures.${one}`));
  const measure = $derived(number?.of);
  const kind = $derived(options.find(([one]) => measure !== undefined && one in measure)?.[0]);
  const requests = $derived(measure === undefined ? null : requestsOf(measure));

  function requestsOf(of: Measure): OperationFilter | null {
    if ('held' in of || 'divergence' in of) return null;
    return 'ops' in of ? of.ops : 'share' in of ? of.share : 'took' in of ? of.took : of.got;
  }

  function set(picked: MeasureKind, which: OperationFilter, key = keysOf(lesson.script)[0] ?? ''): void {
    const measures: Record<MeasureKind, Measure> = {
      ops: { ops: which },
      share: { share: which },
      took: { took: which },
      got: { got: which },
      held: { held: key },
      divergence: { divergence: true },
    };
    if (number !== undefined) number.of = { ...measures[picked], run: measure?.run };
  }
</script>

{#if number !== undefined}
  <Place at="number">
    <Select
      label={t('measure')}
      {options}
      value={kind}
      onchange={(picked) => set(picked, splitWhich(requests ?? {}).which)}
    />
    <Row>
      {#if kind !== undefined && requests !== null}
        {const { which, outcome } = $derived(splitWhich(requests))}
        <RequestFilter {which} onchange={(changed) => set(kind, { ...changed, ...outcome })} />
        {#if kind === 'ops'}
          <OutcomeFields {outcome} onchange={(changed) => set(kind, { ...which, ...changed })} />
        {/if}
      {:else if measure !== undefined && 'held' in measure}
        <Select
          label={t('key')}
          options={plainOptions(keysOf(lesson.script))}
          value={measure.held}
          onchange={(key) => set('held', {}, key)}
        />
      {/if}
    </Row>
    <Row>
      <NumberInput label={t('min')} width={8} value={number.min} onchange={(min) => (number.min = min)} />
      <NumberInput label={t('max')} width={8} value={number.max} onchange={(max) => (number.max = max)} />
      <NumberInput
        label={t('within')}
        width={9}
        value={number.within}
        onchange={(within) => (number.within = within)}
      />
    </Row>
  </Place>
  <WordsInput name="unit" />
{/if}
