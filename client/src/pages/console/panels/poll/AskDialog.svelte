<script lang="ts">
  import { tick } from 'svelte';
  import { CHOICES_MAX } from '#shared/teaching/questions/question.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import Field from '#client/src/ui/Field.svelte';
  import Segmented from '#client/src/ui/Segmented.svelte';
  import Refused from '../../frame/Refused.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { checkDraft, keyOf, type QuestionDraft } from './own-question.ts';
  import { GOALS, MEASURES, type GoalName, type MeasureName } from './presets.ts';
  import { t } from './messages.ts';

  /** The dialog in which the instructor writes an ad hoc question. */
  let { classroom }: { readonly classroom: ConsoleClassroom } = $props();

  const id = $props.id();
  const goalNames = Object.keys(GOALS) as GoalName[];
  const measureNames = ['none', ...(Object.keys(MEASURES) as MeasureName[])] as const;

  let kind = $state<QuestionDraft['kind']>('choice');
  let text = $state('');
  let choices = $state(['', '']);
  let rightChoice = $state<number | null>(null);
  let [min, max, within] = $state(['0', '100', '5']);
  let measure = $state<MeasureName | 'none'>('ok');
  let goal = $state<GoalName>('stale');
  const draft = $derived<QuestionDraft>({
    kind,
    choices,
    rightChoice,
    min,
    max,
    within,
    measure,
    goal,
    text: kind === 'goal' && text.trim() === '' ? t(`goals.${goal}`) : text,
    unit: measure === 'none' ? '' : t(`units.${measure}`),
  });
  const { question, errors } = $derived(checkDraft(draft));
  let form = $state<HTMLFormElement>();
  let isSubmitted = $state(false);

  /** An empty field is not a mistake until the form is submitted. */
  function errorOf(field: string, value: string): string | null {
    return isSubmitted || value.trim() !== '' ? (errors[field] ?? null) : null;
  }

  async function send(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (question === null) {
      isSubmitted = true;
      await tick();
      form?.querySelector<HTMLElement>('[aria-invalid]')?.focus();
      return;
    }
    if (classroom.cues.isPending('ask') || !(await classroom.cues.interrupt(question, keyOf(draft)))) return;
    classroom.overlay = null;
    isSubmitted = false;
    text = '';
    choices = ['', ''];
    rightChoice = null;
  }
</script>

<Dialog
  title={t('ask')}
  bind:open={() => classroom.overlay === 'ask', (open: boolean) => (classroom.overlay = open ? 'ask' : null)}
>
  <form class="v-stack contained gap-3" bind:this={form} onsubmit={send}>
    <p>{t('askText')}</p>
    <Segmented
      label={t('kind')}
      hideLabel
      compact
      options={[
        { value: 'choice', label: t('kinds.choice') },
        { value: 'number', label: t('kinds.number') },
        { value: 'goal', label: t('kinds.goal') },
      ]}
      bind:value={kind}
    />
    {#if kind === 'goal'}
      <label class="v-stack contained gap-3">
        <span>{t('goalIs')}</span>
        <select bind:value={goal}>
          {#each goalNames as name (name)}<option value={name}>{t(`goals.${name}`)}</option>{/each}
        </select>
      </label>
    {/if}
    <Field
      label={kind === 'goal' ? t('goalText') : t('text')}
      bind:value={text}
      error={errorOf('text', text)}
      placeholder={kind === 'goal' ? t(`goals.${goal}`) : undefined}
    />
    {#if kind === 'choice'}
      {#each choices as choice, place (place)}
        <Field
          label={t('choice', { place: place + 1 })}
          bind:value={choices[place] as string}
          error={errorOf(`choice-${place}`, choice)}
        />
      {/each}
      {#if choices.length < CHOICES_MAX}
        <Button tone="quiet" onclick={() => choices.push('')}>{t('another')}</Button>
      {/if}
      <div class="v-stack contained gap-1">
        <label for="{id}-right">{t('rightAnswer')}</label>
        <select id="{id}-right" bind:value={rightChoice}>
          <option value={null}>{t('noRightAnswer')}</option>
          {#each choices.keys() as place (place)}<option value={place}
              >{t('choice', { place: place + 1 })}</option
            >{/each}
        </select>
      </div>
      {#if rightChoice !== null}<p class="text-s text-soft">
          {t('marked', { pointFor: classroom.summary?.pointFor ?? 'last' })}
        </p>{/if}
    {:else if kind === 'number'}
      <label class="v-stack contained gap-3">
        <span>{t('measure')}</span>
        <select bind:value={measure}>
          {#each measureNames as name (name)}<option value={name}>{t(`measures.${name}`)}</option>{/each}
        </select>
      </label>
      <div class="numbers v-stack gap-3">
        <Field label={t('min')} bind:value={min} inputmode="numeric" error={errorOf('min', min)} />
        <Field label={t('max')} bind:value={max} inputmode="numeric" error={errorOf('max', max)} />
        {#if measure !== 'none'}
          <Field
            label={t('within')}
            bind:value={within}
            inputmode="decimal"
            error={errorOf('within', within)}
          />
        {/if}
      </div>
    {/if}
    <Refused commands={classroom.cues} control="ask" />
    <Button type="submit" tone="primary">{t('send')}</Button>
  </form>
</Dialog>

<style>
  label {
    gap: var(--space-1);
    font-weight: 650;
  }
  select {
    width: 100%;
    min-height: var(--target);
    border-radius: var(--radius-m);
  }
  .numbers {
    grid-template-columns: repeat(auto-fit, minmax(11rem, 1fr));
    align-items: start;
  }
</style>
