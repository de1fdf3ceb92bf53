<script lang="ts">
  import { type QuestionView, numberLabel } from '#client/src/text/questions.ts';
  import { parseWholeNumber } from '#client/src/text/typed-number.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Field from '#client/src/ui/Field.svelte';
  import { t } from './messages.ts';
  import type { Voting } from './voting.svelte.ts';

  /** An answer that is a whole number within a span. */
  type Props = {
    readonly span: NonNullable<QuestionView['span']>;
    readonly voting: Voting;
  };
  let { span, voting }: Props = $props();

  let typed = $state<string | null>(null);
  let error = $state<string | null>(null);
  const label = $derived(numberLabel(span.min, span.max, span.unit));
  const text = $derived(typed ?? String(voting.mine ?? ''));
  const isDraft = $derived(parseWholeNumber(text, span.unit) !== voting.mine);

  $effect(() => (isDraft ? voting.markDraft() : undefined));

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const answer = parseWholeNumber(text, span.unit);
    if (answer === null) error = t('notWhole');
    else if (answer < span.min || answer > span.max)
      error = t('outOfRange', { min: span.min, max: span.max });
    else voting.answer(answer);
  }
</script>

<form class="v-stack" onsubmit={submit} novalidate>
  <Field
    {label}
    bind:value={() => text, (value) => (typed = value)}
    {error}
    oninput={() => (error = null)}
    inputmode="numeric"
    autocomplete="off"
    enterkeyhint="send"
    maxlength={40}
  />
  <Button type="submit" tone="primary" size="l" wide>{t('sendNumber')}</Button>
</form>
