<script lang="ts">
  import { formatList } from '#shared/text/lists.ts';
  import type { MarksColumn } from '#shared/wire/marks.ts';
  import Correction from './Correction.svelte';
  import { t } from './messages.ts';

  /** Says that the teacher has changed a question's right answer, and what that did to the points. */
  type Props = {
    readonly column: MarksColumn;
    readonly countsRightAnswers: boolean;
    readonly oncorrect: (change: { right: null; isCounted?: null }) => void;
  };
  const { column, countsRightAnswers, oncorrect }: Props = $props();

  const { keyChange } = $derived(column);
  const key = $derived(column.choices.filter(({ isKey }) => isKey));

  /** A question without a key of its own cannot go on counting. */
  function undo(): void {
    oncorrect({ right: null, ...(key.length === 0 && countsRightAnswers && { isCounted: null }) });
  }
</script>

<Correction onundo={undo}>
  <b>{t(key.length === 0 ? 'keyChosen' : 'keyChanged')}</b>
  {#if key.length > 0}
    {t('keyWas', {
      answers: formatList(
        key.map(({ text }) => t('quoted', { text })),
        'or',
      ),
    })}
  {/if}
  {#if keyChange !== undefined && column.isCounted && countsRightAnswers}
    <br />{t('keyChange', keyChange)}
  {/if}
</Correction>
