<script lang="ts">
  import Presentation from '@lucide/svelte/icons/presentation';
  import {
    classNumberOf,
    LIVE_ROUNDS,
    OPENING_ROUNDS,
    REGIONS_ROUND,
    type LiveRound,
  } from '#shared/lessons/courses.ts';
  import { CORE_CLASS_TITLES, LIVE_ROUND_TITLES } from '#shared/lessons/english/courses.ts';
  import HomeworkLink from '../../features/lesson-picker/HomeworkLink.svelte';
  import { courseHomeworkLink, homeworkLink, soloLink } from '../../features/lesson-picker/links.ts';
  import { lessonsWords } from '../../features/lesson-picker/words.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { isStaticSite } from '../../ui/site.ts';
  import { openLiveRound } from './open-free-play.ts';
  import { home as t } from './words.ts';

  /** The core course at a glance. The list of lessons below has its parts. */
  let isSharing = $state(false);
  /** The ID of a round, or nothing for the whole course. */
  let homework = $state('');
  let isOpening = false;
  let failure = $state<string | null>(null);

  async function start(round: LiveRound): Promise<void> {
    if (isOpening) return;
    isOpening = true;
    failure = null;
    failure = await openLiveRound(round);
    isOpening = false;
  }

  function showLessons(): void {
    const heading = document.getElementById('lessons');
    heading?.scrollIntoView();
    heading?.focus();
  }
</script>

{#snippet part(round: LiveRound, title: string, text: string)}
  <b>{title}</b>
  {#if !isStaticSite}
    <Button size="s" aria-label={lessonsWords.action(title, t.startClass)} onclick={() => void start(round)}
      >{t.startClass}</Button
    >
  {/if}
  <Button size="s" aria-label={lessonsWords.action(title, t.playRound)} href={soloLink(round.id)}
    >{t.playRound}</Button
  >
  <p class="text-s text-soft">{text}</p>
{/snippet}

<section class="card">
  <h2 class="h-stack text-l"><Presentation aria-hidden="true" /> {t.course}</h2>
  <ol>
    {#each OPENING_ROUNDS as round, index (round.id)}
      {@const title = CORE_CLASS_TITLES[index] ?? ''}
      <li>
        <span class="centered tint-accent text-accent" aria-hidden="true">{index + 1}</span>
        <div class="class">
          {@render part(round, title, t.classes[index] ?? '')}
          {#if classNumberOf(REGIONS_ROUND) === index + 1}
            {@render part(REGIONS_ROUND, LIVE_ROUND_TITLES[REGIONS_ROUND.id], t.regions)}
          {/if}
        </div>
      </li>
    {/each}
  </ol>
  {#if failure !== null}<p class="text-fail text-strong break-anywhere" role="alert">{failure}</p>{/if}
  <div class="buttons h-wrap">
    <Button onclick={showLessons}>{t.choose}</Button>
    <Button aria-haspopup="dialog" onclick={() => (isSharing = true)}>{t.homework}</Button>
  </div>
</section>

<Dialog title={t.homework} bind:open={isSharing}>
  <p class="text-s text-soft">{t.homeworkText}</p>
  <select aria-label={t.homeworkChoice} bind:value={homework}>
    <option value="">{t.wholeCourse}</option>
    {#each LIVE_ROUNDS as round (round.id)}
      <option value={round.id}>{t.missedClass(classNumberOf(round), LIVE_ROUND_TITLES[round.id])}</option>
    {/each}
  </select>
  {#if homework === ''}
    <HomeworkLink label={lessonsWords.share.course} link={courseHomeworkLink('core-rounds')} />
  {:else}
    <HomeworkLink label={lessonsWords.share.lesson} link={homeworkLink(homework)} />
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
  .class {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-content: start;
    align-items: center;
    gap: 0 var(--space-2);
    min-width: 0;
  }
  b {
    flex: 1 1 12rem;
    line-height: 2rem;
  }
  select {
    width: 0;
    min-width: 100%;
  }
  .class p {
    flex-basis: 100%;
  }

  .class p:not(:last-child) {
    margin-bottom: var(--space-2);
  }
  .buttons > :global(.button) {
    flex-grow: 1;
  }
</style>
