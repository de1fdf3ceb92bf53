<script lang="ts">
  import Presentation from '@lucide/svelte/icons/presentation';
  import { LIVE_CLASS_ALONE } from '../../../../shared/lessons/courses.ts';
  import { CORE_CLASS_TITLES } from '../../../../shared/lessons/english/courses.ts';
  import HomeworkLink from '../../features/lesson-picker/HomeworkLink.svelte';
  import { courseHomeworkLink, homeworkLink } from '../../features/lesson-picker/links.ts';
  import { lessonsWords } from '../../features/lesson-picker/words.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { home as t } from './words.ts';

  /** The core course at a glance. The list of lessons below has its parts. */
  let isSharing = $state(false);
  let isLiveClassOnly = $state(false);

  function showLessons(): void {
    const heading = document.getElementById('lessons');
    heading?.scrollIntoView();
    heading?.focus();
  }
</script>

<section class="card">
  <h2 class="h-stack text-l"><Presentation aria-hidden="true" /> {t.course}</h2>
  <ol>
    {#each CORE_CLASS_TITLES as title, index (title)}
      <li>
        <span class="centered tint-accent text-accent" aria-hidden="true">{index + 1}</span>
        <p class="text-s text-soft"><b>{title}</b> {t.classes[index]}</p>
      </li>
    {/each}
  </ol>
  <div class="buttons h-wrap">
    <Button onclick={showLessons}>{t.choose}</Button>
    <Button aria-haspopup="dialog" onclick={() => (isSharing = true)}>{t.homework}</Button>
  </div>
</section>

<Dialog title={t.homework} bind:open={isSharing}>
  <p class="text-s text-soft">{t.homeworkText}</p>
  <label><input type="checkbox" bind:checked={isLiveClassOnly} /> {t.homeworkLiveClass}</label>
  {#if isLiveClassOnly}
    <HomeworkLink label={lessonsWords.share.lesson} link={homeworkLink(LIVE_CLASS_ALONE.id)} />
  {:else}
    <HomeworkLink label={lessonsWords.share.course} link={courseHomeworkLink('core-live')} />
  {/if}
</Dialog>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--space-4);
  }
  h2 :global(svg) {
    flex: none;
    color: var(--accent);
  }
  ol {
    flex: 1;
    display: flex;
    flex-direction: column;
  }
  li {
    position: relative;
    display: flex;
    gap: var(--space-3);
  }
  li:not(:last-child) {
    flex: auto;
    padding-bottom: var(--space-3);
  }
  li:not(:last-child)::before {
    content: '';
    position: absolute;
    inset: 2rem auto 0 calc(1rem - 1px);
    border-left: 2px solid var(--line);
  }
  span {
    flex: none;
    width: 2rem;
    height: 2rem;
    border-radius: 50%;
    font-weight: 750;
  }
  b {
    display: block;
    color: var(--ink);
    font-size: var(--text-m);
    line-height: 2rem;
  }
  .buttons > :global(.button) {
    flex-grow: 1;
  }
</style>
