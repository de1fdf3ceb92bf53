<script lang="ts">
  import ClusterForm from '../../features/cluster-setup/ClusterForm.svelte';
  import type { SetupDraft } from '../../features/cluster-setup/draft.svelte.ts';
  import { t as setupText } from '../../features/cluster-setup/messages.ts';
  import ReadySetups from '../../features/round/ReadySetups.svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { t } from './messages.ts';
  import { openFreePlay, openRound } from './open-free-play.ts';

  /** Starts a class at any ready round, or on any system and workload. */
  let isChoosing = $state(false);

  async function openDraft({ forms: [form], overflow, system }: SetupDraft): Promise<string | null> {
    return form === undefined ? null : openFreePlay({ ...form, overflow }, system?.title ?? '');
  }
</script>

<Button aria-haspopup="dialog" onclick={() => (isChoosing = true)}>{t('otherRounds')}</Button>

<Dialog wide title={t('otherRounds')} bind:open={isChoosing}>
  <h3>{t('rounds')}</h3>
  <ReadySetups onstart={openRound} />
  <h3>{t('custom')}</h3>
  <ClusterForm submit={[setupText('submit'), setupText('opening')]} onsubmit={openDraft} />
</Dialog>
