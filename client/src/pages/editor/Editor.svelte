<script lang="ts">
  import { saveText } from '../../ui/download.ts';
  import Button from '../../ui/Button.svelte';
  import Page from '../../ui/Page.svelte';
  import { pathOf } from '../../ui/router.ts';
  import { serverPath } from '../../ui/server-path.ts';
  import DraftEditor from './DraftEditor.svelte';
  import { isNewerDraft, loadDraft } from './drafts/draft-store.ts';
  import EditorStart from './EditorStart.svelte';
  import { t } from './messages.ts';

  /** `/editor` and `/editor/ID`. */
  let { id }: { readonly id: string | null } = $props();

  const json = $derived(id === null ? null : loadDraft(id));
</script>

{#snippet unusable(reason: string, text: string)}
  <p role="alert">{reason}</p>
  <Button onclick={() => saveText('lesson.json', 'application/json', text)}>{t('save')}</Button>
{/snippet}

<Page title={t('title')} wide>
  {#snippet links()}
    <nav aria-label={t('title')}>
      {#if json !== null}<a class="text-s text-strong" href={pathOf({ name: 'editor', id: null })}
          >{t('allDrafts')}</a
        >{/if}
      <a
        class="text-s text-strong"
        href={serverPath('/manual/teaching/writing-a-lesson.html')}
        target="_blank">{t('help')}</a
      >
    </nav>
  {/snippet}
  {#if id === null || json === null}
    <EditorStart {id} />
  {:else if isNewerDraft(json)}
    {@render unusable(t('newer'), json)}
  {:else}
    <svelte:boundary>
      <DraftEditor {id} {json} />
      {#snippet failed()}
        {@render unusable(t('damaged'), loadDraft(id) ?? json)}
      {/snippet}
    </svelte:boundary>
  {/if}
</Page>

<style>
  nav {
    display: flex;
    gap: var(--space-4);
  }
  a {
    padding: var(--space-3) 0;
  }
  /* Two links would give a phone's header a third row, and the header leads to the manual anyway. */
  @media (max-width: 30rem) {
    a + a {
      display: none;
    }
  }
</style>
