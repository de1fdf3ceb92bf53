<script lang="ts">
  import { draftSummary } from '#client/src/features/browser-data/stored-drafts.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { pathOf } from '#client/src/ui/router.ts';
  import { deleteDraft, failureOf, listDrafts, type StoredDraft } from './drafts/draft-store.ts';
  import RemoveButton from './fields/RemoveButton.svelte';
  import Row from './fields/Row.svelte';
  import { t } from './messages.ts';

  let drafts = $state.raw(listDrafts());
  let doomed = $state.raw<StoredDraft | null>(null);

  function summaryOf({ json }: StoredDraft): { title: string; question: string } {
    const { title, question } = draftSummary(json);
    return { title: title === '' ? t('untitled') : title, question };
  }

  function remove(): void {
    if (doomed !== null) deleteDraft(doomed.id);
    doomed = null;
    drafts = listDrafts();
  }
</script>

<svelte:window onstorage={() => (drafts = listDrafts())} />

{#if drafts.length === 0}
  <p class="break-anywhere">{t('noDrafts')}</p>
{:else}
  <ul>
    {#each drafts as draft (draft.id)}
      {const { title, question } = $derived(summaryOf(draft))}
      <li class="break-anywhere">
        <div>
          <a class="text-strong" href={pathOf({ name: 'editor', id: draft.id })}>{title}</a>
          {#if failureOf(draft.id) !== null}<b class="text-s text-soft">({t('unstored')})</b>{/if}
          <p class="break-anywhere text-s text-soft">{question}</p>
        </div>
        <RemoveButton label={t('deleteDraft', { title })} onclick={() => (doomed = draft)} />
      </li>
    {/each}
  </ul>
{/if}

<Dialog title={t('deleteTitle')} bind:open={() => doomed !== null, () => (doomed = null)}>
  {#if doomed !== null}
    <p class="break-anywhere">
      {t('deleteText', { title: summaryOf(doomed).title })}
    </p>
  {/if}
  <Row>
    <Button onclick={() => (doomed = null)}>{t('keep')}</Button>
    <Button tone="danger" onclick={remove}>{t('delete')}</Button>
  </Row>
</Dialog>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    padding: var(--space-2) 0;
    border-top: 1px solid var(--line);
  }
</style>
