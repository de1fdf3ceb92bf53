<script lang="ts">
  import { OUTCOME_MARKS, outcomeOf } from '#shared/describe/outcome.ts';
  import { LEADER } from '#shared/sim/command.ts';
  import type { ScriptStep } from '#shared/simulate/script.ts';
  import { answerText } from '#client/src/text/operations.ts';
  import OutcomeMark from '#client/src/ui/OutcomeMark.svelte';
  import { nodesOf } from '../edits.ts';
  import Item from '../fields/Item.svelte';
  import NumberInput from '../fields/NumberInput.svelte';
  import Preserved from '../fields/Preserved.svelte';
  import RemoveButton from '../fields/RemoveButton.svelte';
  import Row from '../fields/Row.svelte';
  import Select from '../fields/Select.svelte';
  import { getSession } from '../session.svelte.ts';
  import { actionLabel, stepKindsOf, stepOfKind, type EditableKind } from '../steps.ts';
  import { plainOptions, type Option } from '../values.ts';
  import { t } from './messages.ts';
  import { t as placeText } from '../text/places/messages.ts';
  import FaultFields from './FaultFields.svelte';
  import RequestFields from './RequestFields.svelte';

  let { step, index }: { readonly step: ScriptStep; readonly index: number } = $props();

  /** The fields that have a control, besides time, action and node. */
  const EDITED: Readonly<Record<string, readonly string[] | undefined>> = {
    request: ['key', 'value', 'expected', 'to', 'options'],
    cut: ['between', 'from', 'to'],
    heal: ['between', 'from', 'to'],
    link: ['from', 'to', 'delay', 'loss'],
    crash: ['disk'],
    skew: ['offset'],
  };

  const session = getSession();
  const { script } = $derived(session.lesson);
  const label = $derived(placeText('step', { number: index + 1 }));
  const kinds = $derived(stepKindsOf(script).map((kind): Option<EditableKind> => [kind, actionLabel(kind)]));
  const nodes = $derived<Option<string>[]>([
    ...plainOptions(nodesOf(script)),
    ...(step.do === 'isolate' ? [[LEADER, t('leader')] as const] : []),
  ]);
  const operation = $derived(session.played?.requests.get(index));
  const onchange = (changed: ScriptStep): void => session.editStep(index, changed);
</script>

<Item at="script.steps[{index}]" {label}>
  <div class="step v-stack gap-1">
    <b aria-hidden="true">{index + 1}</b>
    <div class="fields v-stack contained gap-1">
      <Row>
        <NumberInput
          label={t('at')}
          scale={1000}
          value={step.at}
          onchange={(at) => onchange({ ...step, at })}
          onfinish={() => session.fitRunToSteps()}
        />
        <Select
          label={t('action')}
          width={9}
          options={kinds}
          value={step.do}
          other={actionLabel(step.do)}
          onchange={(kind) => onchange(stepOfKind(kind, step.at, script, step))}
        />
        {#if 'node' in step}
          <Select
            label={t('node')}
            width={4}
            options={nodes}
            value={step.node}
            onchange={(node) => onchange({ ...step, node })}
          />
        {/if}
        {#if 'key' in step}<RequestFields {step} {onchange} />{:else}<FaultFields {step} {onchange} />{/if}
      </Row>
      <Preserved
        of={step}
        edited={['at', 'do', 'node', ...(EDITED['key' in step ? 'request' : step.do] ?? [])]}
      />
      {#if 'key' in step}
        <p class="h-stack gap-1 text-soft break-anywhere">
          {#if operation !== undefined}
            {const [outcome, answer] = $derived([outcomeOf(operation).kind, answerText(operation)])}
            <OutcomeMark outcome={OUTCOME_MARKS[outcome]} size={16} />
            <span>{t('withBots')} {t(`outcomes.${outcome}`)}{answer === '' ? '' : ` (${answer})`}</span>
          {/if}
        </p>
      {/if}
    </div>
    <RemoveButton
      label={t('removeStep', { number: index + 1 })}
      onclick={() => session.editStep(index, undefined)}
    />
  </div>
</Item>

<style>
  .step {
    grid-template-columns: 1.25rem minmax(0, 1fr) auto;
    align-items: start;
  }
  .step > b,
  .step > :global(button) {
    margin-top: 1.4rem;
  }
  b {
    color: var(--ink-faint);
    line-height: 2.25rem;
  }
  p {
    min-height: 1.45em;
    font-size: var(--text-xs);
  }
</style>
