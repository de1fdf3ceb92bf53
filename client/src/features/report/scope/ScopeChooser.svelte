<script lang="ts">
  import type { ClassPart, GradebookScope } from '#shared/wire/gradebook.ts';
  import { daysOf, partChoices, weeksOf } from './scopes.ts';
  import { t } from './messages.ts';

  /** Chooses a day or a week, and a round or a lesson, among all of a class's `parts`. `name` suits a file name. */
  type Props = {
    readonly parts: readonly ClassPart[];
    readonly onchoose: (scope: GradebookScope, name: string) => void;
  };
  const { parts, onchoose }: Props = $props();

  let periodId = $state('');
  let partIds = $state('');

  const days = $derived(daysOf(parts));
  const periods = $derived([...days, ...weeksOf(days)]);
  const period = $derived(periods.find(({ id }) => id === periodId) ?? null);
  const choices = $derived(partChoices(parts, period));
  const choice = $derived(choices.find((one) => one.parts.join() === partIds));

  function choose(newPeriodId: string, newPartIds: string): void {
    periodId = newPeriodId;
    partIds = newPartIds;
    if (choice === undefined) partIds = '';
    const { meetingsFrom, meetingsUntil } = period ?? {};
    const words = `${periodId} ${choice?.label ?? ''}`.match(/[\p{L}\p{N}]+/gu) ?? [];
    onchoose({ meetingsFrom, meetingsUntil, parts: choice?.parts }, words.join('-'));
  }
</script>

{#if days.length > 1}
  <select
    aria-label={t('period')}
    value={periodId}
    onchange={({ currentTarget }) => choose(currentTarget.value, partIds)}
  >
    <option value="">{t('allMeetings')}</option>
    {#each periods as { id, label } (id)}<option value={id}>{label}</option>{/each}
  </select>
{/if}
{#if parts.length > 1}
  <select
    aria-label={t('part')}
    value={partIds}
    onchange={({ currentTarget }) => choose(periodId, currentTarget.value)}
  >
    <option value="">{t('allParts')}</option>
    {#each choices as { label, parts: ids } (ids.join())}<option value={ids.join()}>{label}</option>{/each}
  </select>
{/if}

<style>
  select {
    flex: 1 1 8rem;
    width: 8rem;
    max-width: 14rem;
    min-height: 2.5rem;
    text-overflow: ellipsis;
  }
</style>
