<script lang="ts">
  import Notes from '../../../features/story/Notes.svelte';
  import { sectionsOf } from '../../../features/story/sections.ts';
  import type { StoryLoader } from '../../../features/story/story-loader.svelte.ts';
  import { storyPath } from '../../../features/story/story-path.ts';
  import StoryStatus from '../../../features/story/StoryStatus.svelte';
  import LessonText from '../../../ui/LessonText.svelte';
  import { labelOf, outcomeOf, predictionText } from './chapter-text.ts';
  import ChapterPicture from './ChapterPicture.svelte';
  import { t } from './messages.ts';
  import Thumbnail from './Thumbnail.svelte';

  /** A card for each round, lesson and comparison of a class, which opens the player there. */
  let { loader }: { readonly loader: StoryLoader } = $props();

  const { loaded } = $derived(loader);
</script>

{#if loaded === null && loader.failure !== 'none'}
  <div><StoryStatus {loader} /></div>
{:else if loaded === null || loaded.story.chapters.length === 0}
  <p class="text-soft">{t('rounds.none')}</p>
{:else}
  <ol>
    {#each sectionsOf(loaded) as section (section.id)}
      {@const { id, chapter, title, textScope } = section}
      {#if chapter !== null}
        {@const predicted = predictionText(chapter)}
        <li class="card">
          <Thumbnail><ChapterPicture {chapter} /></Thumbnail>
          <div class="v-stack contained gap-1 break-anywhere text-s">
            <p class="text-accent text-strong">{labelOf(chapter)}</p>
            <h2>
              <a href={storyPath(loaded.story.id, id)}><LessonText text={title} scope={textScope} inline /></a
              >
            </h2>
            <Notes notes={outcomeOf(section)} />
            {#if predicted !== null}<p class="text-soft">{predicted}</p>{/if}
          </div>
        </li>
      {/if}
    {/each}
  </ol>
{/if}

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(16rem, 100%), 1fr));
    gap: var(--space-4);
    padding: 0;
    list-style: none;
  }
  li {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-3);
    align-content: start;
    align-items: start;
  }
  li:hover {
    border-color: var(--line-strong);
    box-shadow: var(--shadow);
  }
  h2 {
    font-size: 1.125rem;
    text-wrap: wrap;
  }
  a {
    color: inherit;
    text-decoration: none;
  }
  a:hover {
    text-decoration: underline;
  }
  a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  @media (max-width: 36rem) {
    ol {
      gap: var(--space-3);
    }
    li {
      grid-template-columns: 36% minmax(0, 1fr);
      padding: var(--space-3);
    }
    h2 {
      font-size: var(--text-m);
    }
  }
</style>
