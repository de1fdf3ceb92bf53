<script lang="ts">
  import { onMount } from 'svelte';
  import { OPERATOR_FRAGMENT } from '#shared/wire/operator.ts';
  import { removeKeyFromAddress } from '#client/src/net/instructor-key.ts';
  import { setSignInPrompt } from '#client/src/net/sign-in.ts';
  import { retryLoad } from '#client/src/ui/retry-load.ts';

  /**
   * Shows the sign-in form whenever a request on this page is refused for lack of it. Also signs the operator in, if the
   * page was opened at the address in the server's terminal.
   */
  let waiting = $state.raw<readonly ((isSignedIn: boolean) => void)[]>([]);
  let operatorToken = $state<string | null>(null);

  setSignInPrompt(() => new Promise((resolve) => (waiting = [...waiting, resolve])));

  const loadDialog = () => retryLoad(() => import('./SignInDialog.svelte'));
  const loadOperatorSignIn = () => retryLoad(() => import('./OperatorSignIn.svelte'));

  function ondone(isSignedIn: boolean): void {
    for (const resolve of waiting) resolve(isSignedIn);
    waiting = [];
  }

  function takeOperatorToken(): void {
    if (!location.hash.startsWith(OPERATOR_FRAGMENT)) return;
    operatorToken = location.hash.slice(OPERATOR_FRAGMENT.length);
    removeKeyFromAddress(location);
  }

  onMount(takeOperatorToken);
</script>

<!-- An address that is pasted into a tab with the start page changes only the fragment. -->
<svelte:window onhashchange={takeOperatorToken} />

{#if waiting.length > 0}
  {#await loadDialog() then { default: SignInDialog }}<SignInDialog {ondone} />{/await}
{/if}
{#key operatorToken}
  {#if operatorToken !== null}
    {#await loadOperatorSignIn() then { default: OperatorSignIn }}
      <OperatorSignIn token={operatorToken} ondone={() => (operatorToken = null)} />
    {/await}
  {/if}
{/key}
