<script lang="ts">
  import type { Snippet } from 'svelte';
  import { fetchOffer } from '#client/src/net/http.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import ClusterFields from './ClusterFields.svelte';
  import { SetupDraft, type Start } from './draft.svelte.ts';
  import { t } from './messages.ts';

  /** What a class plays. Everything has a sensible choice already, so its button alone is enough. */
  type Props = {
    /** What the form begins with; null for what most classes begin with. */
    readonly start?: Start | null;
    /** Half of the class may play another system. */
    readonly pairs?: boolean;
    /** The button's words, while nothing is under way and while it is. */
    readonly submit: readonly [string, string];
    /** Resolves to why it could not be done; null when it was. */
    readonly onsubmit: (draft: SetupDraft) => Promise<string | null>;
    /** What will happen, beside the button. */
    readonly seatingPreview?: Snippet<[SetupDraft]>;
  };
  let { start = null, pairs = false, submit, onsubmit, seatingPreview }: Props = $props();

  let draft = $state.raw<SetupDraft | null>(null);
  let loadFailed = $state(false);
  let isUnderWay = $state(false);
  let failure = $state<string | null>(null);

  load();

  function load(): void {
    loadFailed = false;
    fetchOffer().then(
      (offer) => (draft = new SetupDraft(offer, start)),
      () => (loadFailed = true),
    );
  }

  async function send(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (isUnderWay || draft === null) return;
    isUnderWay = true;
    failure = null;
    failure = await onsubmit(draft);
    isUnderWay = false;
  }
</script>

<form onsubmit={send}>
  {#if draft !== null && draft.system !== null}
    <ClusterFields {draft} {pairs} />
    <div class="end">
      {#if failure !== null}
        <p class="failure text-fail text-strong break-anywhere" role="alert">
          {failure}
        </p>
      {/if}
      {@render seatingPreview?.(draft)}
      <Button type="submit" tone="primary" size="l" wide disabled={isUnderWay}>
        {submit[isUnderWay ? 1 : 0]}
      </Button>
    </div>
  {:else if loadFailed}
    <p class="failure text-fail text-strong break-anywhere" role="alert">{t('noSystems')}</p>
    <Button onclick={load}>{common('tryAgain')}</Button>
  {:else}
    <p>{common('loading')}</p>
  {/if}
</form>

<style>
  form,
  .end {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  form {
    gap: var(--space-5);
  }
  .end {
    gap: var(--space-3);
  }
  /* In a dialog the button stays in sight: all else has a sensible choice already. */
  :global(dialog) .end {
    position: sticky;
    z-index: 1;
    bottom: 0;
    padding: var(--space-3) 0 var(--space-4);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  .failure {
    padding: var(--space-3);
    border-radius: var(--radius-m);
    background: var(--fail-tint);
  }
</style>
