<script lang="ts">
  import Button from '#client/src/ui/Button.svelte';
  import LongList from '../fields/LongList.svelte';
  import NumberInput from '../fields/NumberInput.svelte';
  import Place from '../fields/Place.svelte';
  import Row from '../fields/Row.svelte';
  import Section from '../fields/Section.svelte';
  import { getSession } from '../session.svelte.ts';
  import { stepOfKind } from '../steps.ts';
  import { t } from './messages.ts';
  import { t as placeText } from '../text/places/messages.ts';
  import StepForm from './StepForm.svelte';

  /** Virtual milliseconds between the last step and a new one. */
  const GAP = 2000;
  const SHOWN_MAX = 12;

  const session = getSession();
  const { script } = $derived(session.lesson);
  const isSorted = $derived(script.steps.every(({ at }, i) => at >= (script.steps[i - 1]?.at ?? 0)));

  function add(): void {
    const at = Math.max(0, ...script.steps.map((step) => step.at)) + GAP;
    session.editStep(script.steps.length, stepOfKind('read', at, script));
    session.fitRunToSteps();
  }
</script>

<Section title={t('steps')} text={t('stepsText')}>
  <LongList
    at="script.steps"
    isLong={script.steps.length > SHOWN_MAX}
    label={t('showSteps', { count: script.steps.length })}
  >
    {#each script.steps as step, index (index)}<StepForm {step} {index} />{/each}
    <Row>
      <Button size="s" onclick={add}>{t('addStep')}</Button>
      {#if !isSorted}
        <Button size="s" onclick={() => script.steps.sort((a, b) => a.at - b.at)}>
          {t('sort')}
        </Button>
      {/if}
    </Row>
  </LongList>
  <Place at="script.until">
    <NumberInput
      label={placeText('field.script.until')}
      scale={1000}
      value={script.until}
      onchange={(until) => (script.until = until)}
    />
  </Place>
</Section>
