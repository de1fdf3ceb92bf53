<script lang="ts">
  import { tick } from 'svelte';
  import type { MarksRow, MarksTable } from '#shared/wire/marks.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import type { ClassMarks } from '../class-marks.svelte.ts';
  import { t } from '../messages.ts';
  import { nameWithId, sortedByName } from '../table-layout.ts';

  /** Moves another row into this one. Only that row's own record is moved and the others follow it, so one Undo suffices. */
  type Props = { readonly marks: ClassMarks; readonly table: MarksTable; readonly row: MarksRow };
  const { marks, table, row }: Props = $props();

  const others = $derived(sortedByName(table.rows).filter(({ person }) => person !== row.person));
  let isChoosing = $state(false);
  let chosenPerson = $state('');
  let select = $state<HTMLSelectElement>();
  let opener = $state<HTMLButtonElement>();
  const chosen = $derived(others.find(({ person }) => person === chosenPerson));

  async function setChoosing(value: boolean): Promise<void> {
    isChoosing = value;
    chosenPerson = '';
    await tick();
    (value ? select : opener)?.focus();
  }

  async function combine({ person }: MarksRow): Promise<void> {
    await marks.correct({ rows: { [person]: row.person } });
    if (marks.isSaved) await setChoosing(false);
  }
</script>

{#if isChoosing}
  <label class="v-stack contained gap-1 text-strong">
    {t('combine.other')}
    <select bind:this={select} onchange={({ currentTarget }) => (chosenPerson = currentTarget.value)}>
      <option value="">{t('combine.choose')}</option>
      {#each others as other (other.person)}
        <option value={other.person} translate="no">{nameWithId(other)}</option>
      {/each}
    </select>
  </label>
  <p class="text-xs text-soft break-anywhere">
    <Sentence parts={t.parts('combine.text', { name: row.name })} />
  </p>
  <div class="h-wrap">
    <Button
      size="s"
      tone="primary"
      disabled={chosen === undefined}
      onclick={() => chosen && void combine(chosen)}
    >
      {t('combine.confirm')}
    </Button>
    <Button size="s" onclick={() => void setChoosing(false)}>{t('cancel')}</Button>
  </div>
{:else}
  <div>
    <Button
      size="s"
      disabled={others.length === 0}
      bind:element={opener}
      onclick={() => void setChoosing(true)}
    >
      {t('combine')}
    </Button>
  </div>
{/if}

<style>
  select {
    font-weight: 400;
  }
</style>
