<script lang="ts">
  import LanguageOptions from './LanguageOptions.svelte';
  import { t } from './messages.ts';

  /** Lets a teacher fix the language of a link, if there is a choice. Null leaves it to each reader. */
  type Props = {
    readonly languages: readonly string[];
    readonly language: string | null;
    readonly onchoose: (language: string | null) => void;
  };
  const { languages, language, onchoose }: Props = $props();
</script>

{#if languages.length > 1}
  <label class="h-stack text-s">
    {t('share.language')}
    <select
      value={language ?? ''}
      onchange={({ currentTarget: { value } }) => onchoose(value === '' ? null : value)}
    >
      <option value="">{t('share.readersLanguage')}</option>
      <LanguageOptions {languages} />
    </select>
  </label>
{/if}

<style>
  select {
    width: auto;
    min-width: 0;
  }
</style>
