<script lang="ts">
  import Dialog from '#client/src/ui/Dialog.svelte';
  import Refused from '../../frame/Refused.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { PLAN_CONTROL } from '../../state/plan/plan-control.ts';
  import { rowTitleOf } from '../../state/plan/row-text.ts';
  import { t } from './messages.ts';
  import RowActions from './RowActions.svelte';
  import RowFacts from './RowFacts.svelte';

  /** The menu of one part of the bar. `id`: its row's, or null while the menu is closed. */
  let { classroom, id = $bindable() }: { readonly classroom: ConsoleClassroom; id: string | null } = $props();

  const { plan, cues } = $derived(classroom);
  const row = $derived(plan.standing.rows.find(({ item }) => item.id === id));
  const isLater = $derived(row?.state === 'to-come' && plan.next?.id !== id);

  function close(): void {
    id = null;
  }
</script>

<Dialog
  title={row === undefined ? '' : rowTitleOf(row, classroom.isPresenting)}
  bind:open={() => row !== undefined, close}
>
  {#if row !== undefined}
    <div class="v-stack contained gap-1"><RowFacts {classroom} {row} /></div>
    <div class="h-wrap"><RowActions {classroom} {row} size="m" ondone={close} /></div>
    {#if isLater}<p class="text-s text-soft">{t('skipText')}</p>{/if}
    <Refused commands={plan} control={PLAN_CONTROL} />
    <Refused commands={cues} control="act" />
    <Refused commands={cues} control="ask" />
  {/if}
</Dialog>
