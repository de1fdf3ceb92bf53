<script lang="ts">
  import type { OwnMerge } from '#shared/wire/cell-merge.ts';
  import Card from './Card.svelte';
  import ChoiceButtons from './ChoiceButtons.svelte';
  import { guessesFor, guessLabel } from './guess.ts';
  import { t } from './messages.ts';

  /** For a student without a pair: how many pairs will agree, and then how many did. The guess stays on the phone. */
  type Props = NonNullable<OwnMerge['otherPairs']> & {
    /** The index of the chosen range. */
    guess: number | null;
  };
  let { count, agreed, guess = $bindable() }: Props = $props();

  const guesses = $derived(guessesFor(count));
  const own = $derived(guess === null ? undefined : guesses[guess]);
</script>

{#if agreed === null}
  <Card>
    <p>{t('unpaired.what')} <b>{t('guess', { count })}</b></p>
  </Card>
  <ChoiceButtons
    options={guesses.map((range, value) => ({
      value,
      label: [{ text: guessLabel(range), isBold: false, isName: false }],
    }))}
    chosen={guess}
    onchoose={(value) => (guess = value)}
  />
{:else}
  {const isRight = $derived(own !== undefined && own[0] <= agreed && agreed <= own[1])}
  <Card tone={isRight ? 'ok' : 'plain'}>
    <p>
      <b>{t('guess.answer', { agreed, count })}</b>
      {#if own !== undefined}{t(isRight ? 'guess.right' : 'guess.wrong', { guess: guessLabel(own) })}{/if}
    </p>
  </Card>
{/if}
