<script lang="ts">
  import { saveText } from '../../ui/download.ts';
  import HomeworkLink from '../../features/lesson-picker/HomeworkLink.svelte';
  import { lessonFileText } from '../../features/lesson-picker/lesson-file.ts';
  import { deckLink, homeworkLink, inLanguage, soloLink } from '../../features/lesson-picker/links.ts';
  import TeachButton from '../../features/lesson-picker/TeachButton.svelte';
  import { t as pickerText } from '../../features/lesson-picker/messages.ts';
  import { isStaticSite } from '../../ui/site.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { markDownloaded } from './drafts/draft-store.ts';
  import { englishName } from './languages.ts';
  import { getSession } from './session.svelte.ts';
  import { t } from './messages.ts';

  /** What can be done with a draft. Only saving works while it has a problem. */
  const session = getSession();
  const { draft, lesson, isReady, playedLanguage } = $derived(session);
  let isSharing = $state(false);

  function save(): void {
    saveText(`${lesson.id === '' ? 'lesson' : lesson.id}.json`, 'application/json', lessonFileText(lesson));
    markDownloaded(draft.id);
  }
</script>

<div class="actions h-wrap">
  {#if !isStaticSite}<TeachButton
      label={t('teach')}
      {lesson}
      title={lesson.words.title}
      language={playedLanguage ?? undefined}
      disabled={!isReady}
    />{/if}
  <Button
    href={isReady ? inLanguage(soloLink(lesson), playedLanguage) : undefined}
    target="_blank"
    disabled={!isReady}>{pickerText('tryAlone')}</Button
  >
  <Button disabled={!isReady} onclick={() => (isSharing = true)}>{t('share')}</Button>
  <Button
    href={isReady ? inLanguage(deckLink(lesson), playedLanguage) : undefined}
    target="_blank"
    disabled={!isReady}>{pickerText('slides')}</Button
  >
  <Button onclick={save}>{t('save')}</Button>
</div>
{#if playedLanguage !== null}<p class="text-s">
    {t('playedIn', { language: englishName(playedLanguage) })}
  </p>{/if}

<Dialog title={t('share')} bind:open={isSharing}>
  <HomeworkLink label={pickerText('share.lesson')} link={homeworkLink(lesson)} />
  <p>{t('shareText')}</p>
</Dialog>

<style>
  .actions > :global(.button) {
    flex-grow: 1;
    min-height: 2.5rem;
    padding: 0 var(--space-3);
    font-size: var(--text-s);
  }
</style>
