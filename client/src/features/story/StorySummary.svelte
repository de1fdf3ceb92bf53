<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import AnswerList from './AnswerList.svelte';
  import { t } from './messages.ts';
  import Notes from './Notes.svelte';
  import { journeyLoaderOf } from './own-journeys.ts';
  import { sectionsOf } from './sections.ts';
  import SlowMotionButton from './SlowMotionButton.svelte';
  import type { LoadedStory } from './story-loader.svelte.ts';
  import { storyPath } from './story-path.ts';

  /** Each chapter in a line or two, and a student's answers. It is as large as the text around it. */
  type Props = {
    readonly loaded: LoadedStory;
    /** Where each chapter's link opens. Null on a wall, where nobody can press. */
    readonly target?: '_self' | '_blank' | null;
  };
  const { loaded, target = '_self' }: Props = $props();

  const sections = $derived(sectionsOf(loaded).filter(({ chapter }) => chapter !== null));
</script>

{#if sections.length === 0}
  <p>{t('empty')}</p>
{:else}
  <ol class={{ onWall: target === null }} aria-label={t('chapters')}>
    {#each sections as { id, title, textScope, outcome, questions, chapter } (id)}
      {const load = $derived(journeyLoaderOf(loaded, chapter))}
      <li>
        <h3>
          <LessonText text={title} scope={textScope}>
            {#if target === null}
              {title}
            {:else}
              <a href={storyPath(loaded.story.id, id)} target={target === '_blank' ? target : undefined}>
                {title}
              </a>
            {/if}
          </LessonText>
        </h3>
        <Notes notes={outcome} />
        {#if load !== null}<SlowMotionButton {load} />{/if}
        {#if loaded.own !== null || chapter?.kind === 'question'}<AnswerList {questions} isBrief />{/if}
      </li>
    {/each}
  </ol>
{/if}

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 16em), 1fr));
    gap: 1em;
    text-align: start;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.4em;
    align-content: start;
  }
  .onWall {
    grid-template-columns: repeat(auto-fit, minmax(40%, 1fr));
    gap: 0.6em;
    font-size: var(--type-l);
  }
  .onWall li {
    align-content: center;
    padding: 0.6em 0.9em;
    border: 1px solid var(--line);
    border-radius: 0.6em;
    background: var(--surface);
  }
  .onWall li:only-child {
    font-size: var(--type-xl);
  }
  h3 {
    font-size: var(--type-m);
    overflow-wrap: anywhere;
  }
  a {
    display: flex;
    align-items: center;
    min-height: 2.75rem;
  }
</style>
