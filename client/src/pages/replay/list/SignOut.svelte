<script lang="ts">
  import { forgetClassroom, recentClassrooms } from '../../../features/lesson-picker/recent.ts';
  import { accessWords as words } from '../../../features/sign-in/words.ts';
  import { forgetSecrets, knownSecrets } from '../../../net/instructor-key.ts';
  import { setSignInToken } from '../../../net/sign-in.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import { router } from '../../../ui/router.svelte.ts';
  import { pathOf } from '../../../ui/router.ts';

  /** Private links work without a sign-in, so signing out offers to forget them too. */
  let isAsking = $state(false);

  function signOut(): void {
    setSignInToken(null);
    if (knownSecrets().length > 0) isAsking = true;
    else leave();
  }

  function forget(): void {
    forgetSecrets();
    for (const { code } of recentClassrooms()) forgetClassroom(code);
    leave();
  }

  function leave(): void {
    router.go(pathOf({ name: 'home' }));
  }
</script>

<Button tone="quiet" onclick={signOut}>{words.signOut}</Button>
{#if isAsking}
  <Dialog title={words.signedOut} open onclose={leave}>
    <p>{words.linksRemain}</p>
    <p>{words.forgetAdvice}</p>
    <Button tone="primary" onclick={forget}>{words.forgetLinks}</Button>
    <Button onclick={leave}>{words.keepLinks}</Button>
  </Dialog>
{/if}
