<script lang="ts">
  import type { ClassSummary } from '#shared/wire/class-list.ts';
  import KeyOnDevice from '#client/src/features/own-classes/keys/KeyOnDevice.svelte';
  import type { OwnRoom } from '#client/src/net/recordings.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { END_CLASS_PARAMETER, pathOf } from '#client/src/ui/router.ts';
  import { isSolo } from '#client/src/ui/site.ts';
  import ClassDetails from './ClassDetails.svelte';
  import ConfirmDeletion from './ConfirmDeletion.svelte';
  import { classDeletion, type Deletion } from './deletions.ts';
  import EraseStudent from './EraseStudent.svelte';
  import { t } from './messages.ts';

  /** What only a class's instructor can change. */
  type Props = {
    readonly summary: ClassSummary;
    readonly room: OwnRoom;
    readonly onchanged: (summary: ClassSummary) => void;
    readonly onerased: () => void;
  };
  let { summary, room, onchanged, onerased }: Props = $props();

  const consolePath = $derived(pathOf({ name: 'console', code: room.code }));
  let deletion = $state.raw<Deletion | null>(null);
</script>

<div class="settings v-stack contained gap-4">
  <ClassDetails {summary} secret={room.secret} {onchanged} />
  <div class="v-stack contained gap-4">
    <section class="card v-stack contained gap-3">
      <h2 class="text-l">{t('settings.deleting')}</h2>
      <p class="text-s text-soft">{t('settings.deletingText')}</p>
      <div class="h-stack h-wrap">
        <EraseStudent {...room} {onerased} />
        <Button tone="danger" onclick={() => (deletion = classDeletion(summary, room))}>
          {t('delete.class')}
        </Button>
      </div>
    </section>
    {#if !isSolo}
      <div class="card"><KeyOnDevice {...room} /></div>
    {/if}
    <div class="h-stack h-wrap">
      <Button href={consolePath}>{t('settings.console')}</Button>
      <Button href="{consolePath}?{END_CLASS_PARAMETER}">{t('settings.end')}</Button>
    </div>
  </div>
</div>
<ConfirmDeletion bind:deletion />

<style>
  .settings {
    grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr));
    align-items: start;
  }
</style>
