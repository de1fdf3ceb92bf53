<script lang="ts">
  import { classroomOf } from '../../../../../shared/classroom/recording-id.ts';
  import { consoleWords } from '../words.ts';
  import Refused from '../shell/Refused.svelte';
  import { classPath, pathOf } from '../../../ui/router.ts';
  import { isSolo } from '../../../ui/site.ts';
  import type { Desk } from '../state/desk.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import CopyText from '../../../ui/CopyText.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import ThemeSwitch from '../../../ui/ThemeSwitch.svelte';

  /** Links to take away, the instructor's key, and what is set once a lesson. */
  type Props = {
    readonly desk: Desk;
    /** The key was changed to this one. */
    readonly onrotated: (secret: string) => void;
  };
  let { desk, onrotated }: Props = $props();

  const words = consoleWords.links;
  const screenUrl = $derived(desk.origin + pathOf({ name: 'screen', code: desk.classroom.code }));

  async function rotate(): Promise<void> {
    const secret = await desk.commands.rotate('rotate');
    if (secret === null) return;
    onrotated(secret);
    desk.classroom.overlay = null;
  }
</script>

<Dialog
  title={words.title}
  bind:open={
    () => desk.classroom.overlay === 'links',
    (open: boolean) => (desk.classroom.overlay = open ? 'links' : null)
  }
>
  <section>
    <h3>{words.join}</h3>
    {#each desk.watch.joinUrls as url (url)}<CopyText text={url} label={words.join} />{/each}
  </section>
  <section>
    <h3>{words.screen}</h3>
    <CopyText text={screenUrl} label={words.screen} />
  </section>
  <section>
    <h3>{words.privateTitle}</h3>
    <p>{words.shown} {words.rotateText}</p>
    <Button tone="danger" onclick={rotate}>{words.rotate}</Button>
    <Refused commands={desk.commands} control="rotate" />
  </section>
  {#if !isSolo}<section>
      <Button href={classPath(classroomOf(desk.recording))} target="_blank">{words.manage}</Button>
    </section>{/if}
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
  h3 {
    font-size: var(--text-s);
  }
  p {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
</style>
