<script lang="ts">
  import type { LessonLabel } from '#shared/teaching/slide.ts';
  import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
  import LanguageOptions from '../../../features/lesson-picker/LanguageOptions.svelte';
  import { t as common } from '../../../text/messages.ts';
  import { t } from './messages.ts';

  /** On a lesson's cover: the languages in which it can still be started, and who has translated it. */
  type Props = {
    readonly lesson: LessonLabel;
    readonly languages: readonly string[];
    readonly isBuiltIn: boolean;
    readonly onchoose: (tag: string) => void;
  };
  const { lesson, languages, isBuiltIn, onchoose }: Props = $props();
</script>

{#if languages.length > 1}
  <select
    aria-label={common('language')}
    value={lesson.language ?? SOURCE_LANGUAGE}
    onchange={({ currentTarget }) => onchoose(currentTarget.value)}
  >
    <LanguageOptions {languages} />
  </select>
{/if}
{#if isBuiltIn && lesson.sourceTitle !== undefined}<p class="text-s">{t('modelWritten')}</p>{/if}

<style>
  select {
    justify-self: start;
    min-height: 2.5rem;
    margin-top: var(--space-1);
    width: auto;
    font-size: 1rem;
  }
</style>
