<script lang="ts">
  import { formatList } from '#shared/text/lists.ts';
  import type { MarkingPatch, RowDetails } from '#shared/wire/marks.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import Correction from '../Correction.svelte';
  import { t } from '../messages.ts';
  import { nameWithId } from '../table-layout.ts';

  /** The other times that a row's student joined: what the teacher has decided about each, or still can. */
  type Props = {
    readonly details: RowDetails;
    readonly oncorrect: (rows: NonNullable<MarkingPatch['rows']>) => void;
    readonly onseparate: (person: string) => void;
  };
  const { details, oncorrect, onseparate }: Props = $props();

  const { row, records } = $derived(details);
</script>

{#each records as record (record.person)}
  {const { person, correction, checks, lowers } = $derived(record)}
  {const name = $derived(nameWithId(record))}
  {#if correction !== undefined}
    <Correction onundo={() => oncorrect({ [person]: record.wasSeparated ? person : null })}>
      {#if correction === 'separated'}
        <b>{t('separated')}</b>
      {:else if correction === 'combined'}
        <b>{t('combined')}</b>
        <Sentence parts={t.parts('sameStudent', { name })} />
      {:else}
        <Sentence parts={t.parts('confirmed', { name })} />
      {/if}
    </Correction>
  {:else if person !== row.person}
    <div class={['callout v-stack contained', checks.length > 0 ? 'tint-info' : 'plain']}>
      <p>
        <b><Sentence parts={t.parts('joinedAgain', { name })} /></b>
        {checks
          .map((check) =>
            t(`check.${check}`, { count: lowers.length, numbers: formatList(lowers.map(String)) }),
          )
          .join(' ')}
        {#if checks.length > 0}{t('check.ask')}{:else if !record.seesRow}{t('unconfirmed')}{/if}
      </p>
      <div class="h-wrap">
        <Button size="s" onclick={() => oncorrect({ [person]: record.joinedAs })}>{t('confirm')}</Button>
        <Button size="s" onclick={() => onseparate(person)}>{t('separate')}</Button>
      </div>
    </div>
  {/if}
{/each}

<style>
  .plain {
    background: var(--sunken);
  }
</style>
