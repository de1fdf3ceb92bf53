<script lang="ts">
  import { t as common } from '../text/messages.ts';
  import { language, OFFERED_LANGUAGES } from './language.svelte.ts';

  /** `onchoose` rejects if the translation does not arrive. Without it, the choice is the reader's own. */
  type Props = { readonly label?: string; readonly onchoose?: (tag: string) => Promise<unknown> };
  const { label, onchoose = (tag: string) => language.choose(tag) }: Props = $props();

  const id = $props.id();
  let value = $derived(language.chosen);
  let hasFailed = $state(false);

  async function choose(tag: string): Promise<void> {
    hasFailed = false;
    await onchoose(tag).catch(() => (hasFailed = true));
    value = language.chosen;
  }
</script>

<section>
  <label class="text-strong" for={id}>{label ?? common('language')}</label>
  <select {id} aria-describedby="{id}-note" bind:value onchange={() => void choose(value)}>
    {#each OFFERED_LANGUAGES as { tag, name } (tag)}
      <option value={tag} lang={tag} translate="no">{name}</option>
    {/each}
  </select>
  {#if hasFailed}<p role="alert">{common('languageFailed')}</p>{/if}
  <p id="{id}-note">{common('languageNote')}</p>
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
    font-size: var(--text-s);
  }
  select {
    width: auto;
    min-height: var(--target);
  }
  p {
    width: 100%;
    color: var(--ink-faint);
  }
  [role='alert'] {
    color: var(--fail);
    font-weight: 600;
  }
</style>
