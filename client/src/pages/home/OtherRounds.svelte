<script lang="ts">
  import type { ReadySetup } from '#shared/boards/boards.ts';
  import ClusterForm from '#client/src/features/cluster-setup/ClusterForm.svelte';
  import type { SetupDraft } from '#client/src/features/cluster-setup/draft.svelte.ts';
  import { t as setupText } from '#client/src/features/cluster-setup/messages.ts';
  import { teachPart } from '#client/src/features/lesson-picker/teach.ts';
  import ReadySetups from '#client/src/features/round/ReadySetups.svelte';
  import { roundName } from '#client/src/features/round/round-title.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { t } from './messages.ts';
  import { failureOf } from '#client/src/features/start-class/opening-failure.ts';

  /** Teaches any ready round, or any system and workload. */
  let isChoosing = $state(false);

  async function openDraft({ forms: [form], overflow, system }: SetupDraft): Promise<string | null> {
    if (form === undefined) return null;
    return failureOf(teachPart({ kind: 'free-play', form, overflow }, system?.title ?? ''));
  }

  function openRound({ id }: ReadySetup): Promise<string | null> {
    return failureOf(teachPart({ kind: 'setup', setup: id }, roundName(id)));
  }
</script>

<Button aria-haspopup="dialog" onclick={() => (isChoosing = true)}>{t('otherRounds')}</Button>

<Dialog wide title={t('otherRounds')} bind:open={isChoosing}>
  <h3>{t('rounds')}</h3>
  <ReadySetups onstart={openRound} />
  <h3>{t('custom')}</h3>
  <ClusterForm submit={[setupText('submit'), setupText('opening')]} onsubmit={openDraft} />
</Dialog>
