<script lang="ts">
  import { OPENING_NODES, type ReadySetup } from '../../../../shared/classroom/ready-setups.ts';
  import ClusterForm from '../../features/cluster-setup/ClusterForm.svelte';
  import type { SetupDraft } from '../../features/cluster-setup/draft.svelte.ts';
  import ReadySetups from '../../features/cluster-setup/ReadySetups.svelte';
  import { t as setupText } from '../../features/cluster-setup/messages.ts';
  import { goToConsole } from '../../features/lesson-picker/go-to-console.ts';
  import { saveRecentClassroom } from '../../features/lesson-picker/recent.ts';
  import { HttpError, openClassroom } from '../../net/http.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { home as t } from './words.ts';

  /** Opens a class for free play: with a ready set-up, or with any system and workload. */
  let isChoosing = $state(false);

  async function open(form: Parameters<typeof openClassroom>[0], title: string): Promise<string | null> {
    try {
      const opened = await openClassroom(form);
      saveRecentClassroom({ code: opened.code, title, openedAt: Date.now() });
      goToConsole(opened);
      return null;
    } catch (error) {
      return `${setupText('failed')} ${error instanceof HttpError ? error.message : ''}`;
    }
  }

  function openReady({ id, system, workload }: ReadySetup): Promise<string | null> {
    const form = { system, workload, nodes: OPENING_NODES, spares: 0, knobs: {} };
    return open({ ...form, overflow: 'share' }, setupText(`ready.${id}.title`));
  }

  async function openDraft({ forms: [form], overflow, system }: SetupDraft): Promise<string | null> {
    return form === undefined ? null : open({ ...form, overflow }, system?.title ?? '');
  }
</script>

<ReadySetups onstart={openReady} />
<Button size="s" tone="quiet" aria-haspopup="dialog" onclick={() => (isChoosing = true)}>{t.free}</Button>

<Dialog wide title={t.open} bind:open={isChoosing}>
  <ClusterForm submit={[setupText('submit'), setupText('opening')]} onsubmit={openDraft} />
</Dialog>
