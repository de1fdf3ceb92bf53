<script lang="ts">
  import { untrack } from 'svelte';
  import { questionWords, type QuestionView } from '../../../text/questions.ts';
  import Button from '../../../ui/Button.svelte';
  import Field from '../../../ui/Field.svelte';
  import { parseWholeNumber } from './parse-number.ts';
  import { voteWords as t } from './words.ts';

  /** An answer that is a whole number within a span. */
  type Props = {
    readonly span: NonNullable<QuestionView['span']>;
    readonly mine: number | null;
    readonly onanswer: (answer: number) => void;
  };
  let { span, mine, onanswer }: Props = $props();

  let text = $state(untrack(() => (mine === null ? '' : String(mine))));
  let error = $state<string | null>(null);
  const label = $derived(questionWords.numberLabel(span.min, span.max, span.unit));

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const answer = parseWholeNumber(text);
    if (answer === null) error = t.notWhole;
    else if (answer < span.min || answer > span.max) error = t.outOfRange(span.min, span.max);
    else onanswer(answer);
  }
</script>

<form onsubmit={submit} novalidate>
  <Field
    {label}
    bind:value={text}
    {error}
    oninput={() => (error = null)}
    inputmode="numeric"
    autocomplete="off"
    enterkeyhint="send"
    maxlength={40}
  />
  <Button type="submit" tone="primary" size="l" wide>{t.sendNumber}</Button>
</form>

<style>
  form {
    display: grid;
    gap: var(--space-2);
  }
</style>
