<script lang="ts">
  import type { ClassRow } from '#shared/plans/class-rows.ts';
  import { isAsked } from '#shared/plans/rows.ts';
  import Button from '#client/src/ui/Button.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { rowTitleOf } from '../../state/plan/row-text.ts';
  import { needOf, skipTo, startRow } from '../../state/plan/start-row.ts';
  import { t } from './messages.ts';

  /** What the teacher can do with a row in its state. */
  type Props = {
    readonly classroom: ConsoleClassroom;
    readonly row: ClassRow;
    readonly size: 's' | 'm';
    /** Called when the class has accepted a press. */
    readonly ondone?: () => void;
  };
  const { classroom, row, size, ondone }: Props = $props();

  const { item, state, isOnWall } = $derived(row);
  const { cues, plan } = $derived(classroom);
  const title = $derived(rowTitleOf(row, classroom.isPresenting));
  const canStart = $derived(needOf(classroom, item) === null);
  const isNext = $derived(plan.next?.id === item.id);
  const isDue = $derived(isNext && plan.onWall[0]?.state !== 'running');
  const startLabel = $derived(t(isAsked(item) ? 'ask' : 'start'));

  /** One button takes another's place, so the second half of a double click would undo the first. */
  async function run({ detail: clicks }: MouseEvent, press: () => Promise<boolean>): Promise<void> {
    if (clicks <= 1 && (await press())) ondone?.();
  }
</script>

{#snippet action(label: string, tone: 'primary' | 'plain' | 'quiet', press: () => Promise<boolean>)}
  <Button
    {size}
    {tone}
    aria-label={t('action', { action: label, title })}
    onclick={(event) => void run(event, press)}
  >
    {label}
  </Button>
{/snippet}

{#if state === 'to-come'}
  {#if canStart && !isNext}{@render action(t('skipTo'), 'plain', () => skipTo(classroom, item))}{/if}
  {#if canStart}
    {@render action(startLabel, isDue ? 'primary' : 'plain', () => startRow(classroom, item))}
  {/if}
  {@render action(t('leaveOut'), 'plain', () => cues.planRow('leave-out', item.id))}
{:else if state === 'left-out'}
  {@render action(t('bringBack'), 'plain', () => cues.planRow('bring-back', item.id))}
{:else if !isOnWall && canStart}
  {@render action(t('again'), 'quiet', () => startRow(classroom, item))}
{/if}
