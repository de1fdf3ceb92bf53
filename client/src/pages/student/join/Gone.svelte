<script lang="ts">
  import NotMeButton from '#client/src/features/shared-browser/NotMeButton.svelte';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import { goneText } from '#client/src/text/refusals/refusal-text.ts';
  import { t } from '../messages.ts';
  import type { StudentState } from '../state/student-state.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Page from '#client/src/ui/Page.svelte';
  import { myClass } from '../node/cards.ts';
  import { pathOf } from '#client/src/ui/router.ts';

  /** Why this page no longer is a node, and the one thing to do about it. */
  type Props = { readonly student: StudentState; readonly codeError: string | null };
  let { student, codeError }: Props = $props();

  const status = $derived(student.connection.status);
  const reason = $derived(status.kind === 'gone' || status.kind === 'refused' ? status.reason : null);
  const text = $derived(status.kind === 'gone' ? goneText(status.reason) : (codeError ?? ''));

  function joinAgain(): void {
    student.forget();
    student.useHere();
  }
</script>

<Page title={PRODUCT_NAME} hasNavigation={false}>
  <div class="card" role="alert">
    <h1 class="text-xl">{text}</h1>
    {#if reason === 'superseded'}
      <Button tone="primary" size="l" wide onclick={() => student.useHere()}>{t('gone.useHere')}</Button>
    {:else if reason === 'flooding'}
      <Button tone="primary" size="l" wide onclick={() => student.useHere()}>{t('gone.comeBack')}</Button>
    {:else if reason === 'removed' || reason === 'not-allowed'}
      <Button tone="primary" size="l" wide onclick={joinAgain}>{t('gone.joinAgain')}</Button>
    {:else if reason === 'ended'}
      {#await myClass() then { default: MyClass }}
        <MyClass code={student.code} isOver />
      {/await}
    {:else}
      <Button tone="primary" size="l" wide href={pathOf({ name: 'home' })}>{t('gone.toStart')}</Button>
    {/if}
    {#if reason !== 'ended'}<NotMeButton name={student.seat.summary?.name} />{/if}
  </div>
</Page>

<style>
  .card {
    display: grid;
    gap: var(--space-5);
    padding: var(--space-5) var(--space-4) var(--space-4);
    box-shadow: var(--shadow);
  }
</style>
