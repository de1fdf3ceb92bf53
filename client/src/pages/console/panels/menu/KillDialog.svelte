<script lang="ts">
  import { t } from '../../messages.ts';
  import Refused from '../../frame/Refused.svelte';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';

  /** Kills the class's server to demonstrate failover. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  async function kill(): Promise<void> {
    if (await clusterConsole.commands.killServer('kill')) clusterConsole.classroom.overlay = null;
  }
</script>

<Dialog
  title={t('kill.open')}
  bind:open={
    () => clusterConsole.classroom.overlay === 'kill',
    (open: boolean) => clusterConsole.classroom.setOverlay('kill', open)
  }
>
  <p>{t('kill.ask')}</p>
  <p>{t('kill.sees')}</p>
  <ul>
    {#each ['lease', 'token', 'log'] as const as part (part)}
      <li>
        <Sentence parts={t.parts(`kill.part.${part}`)} />
      </li>
    {/each}
  </ul>
  <p>{t('kill.others')}</p>
  <Refused commands={clusterConsole.commands} control="kill" />
  <div class="row h-wrap">
    <Button onclick={() => (clusterConsole.classroom.overlay = null)}>{t('kill.cancel')}</Button>
    <Button tone="danger" onclick={kill}>{t('kill.confirm')}</Button>
  </div>
</Dialog>

<style>
  ul {
    padding-left: 1.2em;
    list-style: disc;
  }
  .row {
    justify-content: flex-end;
  }
</style>
