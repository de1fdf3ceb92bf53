<script lang="ts">
  import { rightRangeOf } from '#shared/teaching/questions/number-bars.ts';
  import { ANSWER_MAX } from '#shared/teaching/questions/question.ts';
  import type { MarksColumn } from '#shared/wire/marks.ts';
  import { parseTypedNumber, typedFormOf } from '#client/src/text/typed-number.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Field from '#client/src/ui/Field.svelte';
  import { t } from '../messages.ts';

  /** A number's right answer and allowed error. The teacher can enter any, whether or not a student gave it. */
  type Props = {
    readonly span: NonNullable<MarksColumn['span']>;
    readonly correction: NonNullable<MarksColumn['correction']>;
    readonly oncorrect: (change: { right: number[]; within: number } | { right: null }) => void;
  };
  const { span, correction, oncorrect }: Props = $props();

  const keys = $derived(correction.right ?? span.keys);
  const storedKey = $derived(keys.length === 1 ? (keys[0] ?? null) : null);
  const storedWithin = $derived(correction.right === undefined ? span.within : (correction.within ?? 0));
  let keyText = $derived(storedKey === null ? '' : typedFormOf(storedKey));
  let withinText = $derived(typedFormOf(storedWithin));
  let errors = $state.raw<{ key?: string; within?: string }>({});

  function amountOf(text: string): number | null {
    const amount = parseTypedNumber(text, span.unit);
    return amount !== null && amount <= ANSWER_MAX ? amount : null;
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const [key, within] = [amountOf(keyText), amountOf(withinText)];
    const { min, max } = span;
    if (key === null) errors = { key: t('number.invalid', { max: ANSWER_MAX }) };
    else if (within === null) errors = { within: t('number.invalid', { max: ANSWER_MAX }) };
    else if (rightRangeOf({ min, max, within }, key) === null)
      errors = { key: t('number.unreachable', { min, max }) };
    else {
      errors = {};
      const isOwnKey = span.keys.length === 1 && key === span.keys[0] && within === span.within;
      oncorrect(isOwnKey ? { right: null } : { right: [key], within });
    }
  }
</script>

<form class="v-stack contained" onsubmit={submit} oninput={() => (errors = {})} novalidate>
  <div class="fields">
    <Field
      label={t('rightAnswer')}
      bind:value={keyText}
      error={errors.key ?? null}
      inputmode="decimal"
      autocomplete="off"
    />
    <Field
      label={t('number.within')}
      bind:value={withinText}
      error={errors.within ?? null}
      inputmode="decimal"
      autocomplete="off"
    />
  </div>
  <div><Button type="submit" size="s">{t('number.save')}</Button></div>
</form>

<style>
  .fields {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--space-3);
    align-items: start;
  }
</style>
