<script lang="ts">
  import type { Snippet } from 'svelte';
  import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
  import type { Ending } from '#shared/wire/ending.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { pathOf } from '#client/src/ui/router.ts';
  import { isSolo } from '#client/src/ui/site.ts';
  import VoteChart from '#client/src/ui/VoteChart.svelte';
  import Fitted from '../../frame/Fitted.svelte';
  import Frame from '../../frame/Frame.svelte';
  import { t as storyText } from '../../story/messages.ts';
  import { overallShares } from './learned.ts';
  import Podium from './Podium.svelte';
  import { t } from '../messages.ts';

  /** The end of a class with lessons: what each one taught, and how the predictions improved. */
  type Props = { readonly ending: Ending; readonly origin: string; readonly replays: Snippet };
  const { ending, origin, replays }: Props = $props();

  /** With more lessons, the takeaways would be too small to read. Titles and terms remain. */
  const TAKEAWAYS_MAX = 10;
  /** More lessons than this stand in two columns. */
  const ONE_COLUMN_MAX = 5;
  const { lessons, podium } = $derived(ending);
  const revision = pathOf({ name: 'revision' });
  const shares = $derived(overallShares(lessons));
  const hasPodium = $derived(podium !== null && podium.length > 0);
</script>

<Frame where={[t('over')]} progress={{ share: 1 }} headline={{ text: t('learned') }} isPage>
  {#snippet corner()}
    <a class="text-strong break-anywhere" href={revision} target="_blank" rel="noopener">
      {storyText('revision')}{#if !isSolo}: {origin.replace(/^http:\/\//, '')}{revision}{/if}
    </a>
  {/snippet}
  <div class={['learned', { hasPodium, several: lessons.length > 3 }]}>
    <div class="lessons">
      <Fitted>
        <ol class={{ columns: lessons.length > ONE_COLUMN_MAX }}>
          {#each lessons as { title, question, answer, takeaway, term, language, lineDigests }, index (index)}
            {const scope = $derived({ language: language ?? SOURCE_LANGUAGE, lineDigests })}
            <li>
              <p class="topic">
                <LessonText text={title} {scope} inline />
                {#if term !== null}
                  <b class="text-accent"><LessonText text={term} {scope} inline /></b>
                {/if}
              </p>
              {#if lessons.length <= TAKEAWAYS_MAX && (takeaway ?? question) !== undefined}
                {#if !takeaway}
                  <p class="topic"><LessonText text={question ?? ''} {scope} /></p>
                {/if}
                <p class="takeaway"><LessonText text={takeaway ?? answer} {scope} /></p>
              {/if}
            </li>
          {/each}
        </ol>
      </Fitted>
    </div>
    {#if podium !== null && hasPodium}
      <div class="podium">
        <Fitted><Podium places={podium} /></Fitted>
      </div>
    {/if}
    <div class="shares"><VoteChart {...shares} /></div>
    <div class="replays">
      <h2>{t('replays')}</h2>
      {@render replays()}
    </div>
  </div>
</Frame>

<style>
  .learned {
    display: grid;
    grid-template:
      'lessons lessons' minmax(0, 1fr)
      'shares replays' auto
      / minmax(0, 1fr) 18em;
    gap: 0.5em 1.2em;
    line-height: 1.15;
  }
  .hasPodium {
    grid-template-areas: 'lessons podium' 'shares replays';
  }
  a {
    display: block;
    max-width: 26em;
    text-align: end;
  }
  .lessons,
  .podium {
    display: grid;
    grid-area: lessons;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .podium {
    grid-area: podium;
  }
  ol {
    display: grid;
    gap: 0.25em;
    font-size: var(--type-l);
  }
  .several ol {
    font-size: var(--type-m);
  }
  .columns {
    grid-template-columns: repeat(2, minmax(0, 1fr));
    row-gap: 0.1em;
  }
  li {
    display: grid;
    align-content: center;
    padding: 0.2em 0.7em;
    border: 1px solid var(--line);
    border-radius: 0.5em;
    background: var(--surface);
  }
  .columns li {
    padding-block: 0.05em;
    border: 0;
  }
  .topic {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 0.8em;
    color: var(--ink-soft);
    font-size: var(--type-s);
  }
  .takeaway {
    font-size: var(--type-m);
    font-weight: 650;
    letter-spacing: -0.01em;
    line-height: 1.15;
  }
  .shares {
    grid-area: shares;
    align-self: center;
  }
  .replays {
    display: grid;
    grid-area: replays;
    grid-template-columns: minmax(0, 1fr) 5.6em;
    align-items: center;
    gap: 0.7em;
  }
  h2 {
    font-size: var(--type-m);
    text-align: end;
  }
</style>
