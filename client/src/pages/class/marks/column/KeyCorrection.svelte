<script lang="ts">
  import { formatList } from '#shared/text/lists.ts';
  import type { MarksColumn } from '#shared/wire/marks.ts';
  import { numberText } from '#client/src/text/questions.ts';
  import Correction from '../Correction.svelte';
  import { t } from '../messages.ts';

  /** Says that the teacher has changed a question's right answer, and what that did to the points. */
  type Props = { readonly column: MarksColumn; readonly onundo: () => void };
  const { column, onundo }: Props = $props();

  const { keyChange, span, choices } = $derived(column);
  const ownKeys = $derived.by(() => {
    if (span === undefined)
      return choices.filter(({ isKey }) => isKey).map(({ text }) => t('quoted', { text }));
    const { keys, within, unit } = span;
    return keys.map((key) => (within === 0 ? numberText(key, unit) : `${key} ± ${numberText(within, unit)}`));
  });
</script>

<Correction {onundo}>
  <b>{t(ownKeys.length === 0 ? 'keyChosen' : 'keyChanged')}</b>
  {#if ownKeys.length > 0}{t('keyWas', { answers: formatList(ownKeys, 'or') })}{/if}
  {#if keyChange !== undefined && column.isCounted && column.pointFor !== 'any'}
    <br />{t('keyChange', keyChange)}
  {/if}
</Correction>
