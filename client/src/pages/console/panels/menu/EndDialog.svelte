<script lang="ts">
  import { t } from '../../messages.ts';
  import Refused from '../../frame/Refused.svelte';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import ConfirmEnding from './ConfirmEnding.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';

  /** Ending the class cannot be undone, so it needs confirmation. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  async function end(): Promise<void> {
    if (await clusterConsole.commands.end('end')) clusterConsole.classroom.overlay = null;
  }
</script>

<Dialog
  title={t('end.title')}
  bind:open={
    () => clusterConsole.classroom.overlay === 'end',
    (open: boolean) => clusterConsole.classroom.setOverlay('end', open)
  }
>
  <p>{t('end.text')}</p>
  <Refused commands={clusterConsole.commands} control="end" />
  <ConfirmEnding
    labels={{ cancel: t('end.cancel'), confirm: t('end.confirm') }}
    oncancel={() => (clusterConsole.classroom.overlay = null)}
    onconfirm={() => void end()}
  />
</Dialog>
