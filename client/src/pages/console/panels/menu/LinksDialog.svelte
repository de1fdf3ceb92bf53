<script lang="ts">
  import type { Snippet } from 'svelte';
  import { classroomOf } from '#shared/classroom/recording-id.ts';
  import KeyOnDevice from '#client/src/features/own-classes/keys/KeyOnDevice.svelte';
  import { t as keyText } from '#client/src/features/own-classes/keys/messages.ts';
  import { t } from '../../messages.ts';
  import Refused from '../../frame/Refused.svelte';
  import { classPath, pathOf } from '#client/src/ui/router.ts';
  import { isSolo } from '#client/src/ui/site.ts';
  import type { ClusterConsole } from '../../state/cluster-console.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import CopyText from '#client/src/ui/CopyText.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import ThemeSwitch from '#client/src/ui/ThemeSwitch.svelte';

  /** The class's links and the instructor's key. */
  type Props = {
    readonly clusterConsole: ClusterConsole;
    readonly secret: string;
    readonly isLinkSaved: boolean;
    readonly privateLink: Snippet;
    /** Called with the new secret after a rotation. */
    readonly onrotated: (secret: string) => void;
  };
  let { clusterConsole, secret, isLinkSaved, privateLink, onrotated }: Props = $props();

  let wasRotated = $state(false);

  const screenUrl = $derived(
    clusterConsole.origin + pathOf({ name: 'screen', code: clusterConsole.classroom.code }),
  );

  async function rotate(): Promise<void> {
    const fresh = await clusterConsole.commands.rotate('rotate');
    if (fresh === null) return;
    onrotated(fresh);
    wasRotated = true;
  }
</script>

<Dialog
  title={t('links.title')}
  bind:open={
    () => clusterConsole.classroom.overlay === 'links',
    (open: boolean) => clusterConsole.classroom.setOverlay('links', open)
  }
>
  <section>
    <h3 class="text-s">{t('links.join')}</h3>
    {#each clusterConsole.live.joinUrls as url (url)}<CopyText text={url} label={t('links.join')} />{/each}
  </section>
  <section>
    <h3 class="text-s">{t('links.screen')}</h3>
    <CopyText text={screenUrl} label={t('links.screen')} />
  </section>
  <section>
    <h3 class="text-s">{t('links.privateTitle')}</h3>
    {#if wasRotated && !isLinkSaved}
      <p role="alert">{keyText('changed')}</p>
      {@render privateLink()}
    {:else}
      <p class="text-s text-soft">{t('links.rotateText')}</p>
      <Button tone="danger" onclick={rotate}>{t('links.rotate')}</Button>
    {/if}
    <Refused commands={clusterConsole.commands} control="rotate" />
  </section>
  {#if !isSolo}
    <KeyOnDevice code={clusterConsole.classroom.code} {secret} />
    <section>
      <Button href={classPath(classroomOf(clusterConsole.recording))} target="_blank">
        {t('links.manage')}
      </Button>
    </section>
  {/if}
  <section><ThemeSwitch /></section>
</Dialog>

<style>
  section {
    display: grid;
    gap: var(--space-2);
    justify-items: start;
  }
  section > :global(*) {
    max-width: 100%;
  }
  section > :global(.copy) {
    width: 100%;
  }
</style>
