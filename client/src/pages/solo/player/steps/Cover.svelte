<script lang="ts">
  import { nodesOf } from '#shared/scene/contents.ts';
  import { ROW_NODES_MAX } from '#shared/scene/row/plan.ts';
  import { joinSentences } from '#shared/text/lists.ts';
  import Paragraphs from '#client/src/features/explanation/Paragraphs.svelte';
  import type { ContentOf } from '#client/src/features/slides/content.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { isScormPackage } from '#client/src/ui/site.ts';
  import { t as homeworkText } from '../../homework/messages.ts';
  import type { CoursePlace } from '../course-place.ts';
  import { nameOf } from '../playthrough.svelte.ts';
  import Step from '../Step.svelte';
  import { getStep } from '../step-context.ts';
  import { t } from '../messages.ts';
  import OwnCluster from './OwnCluster.svelte';

  /** The start screen: what the lesson is for, and whom the player plays. The picture shows no fault and no request. */
  type Props = {
    readonly content: ContentOf<'lobby'>;
    readonly place: CoursePlace | null;
  };
  const { content, place }: Props = $props();

  const { play, slide } = $derived.by(getStep());
  const { title, minutes } = $derived(slide.lesson);
  const { nodeView } = $derived(play.voter.seat);
  const others = $derived(nodeView?.peers.length ?? 0);
  const clients = $derived(
    (content.scene ? nodesOf(content.scene) : []).flatMap(({ isClient, ids }) => (isClient ? ids : [])),
  );
  const role = $derived([
    t('youPlay', { name: nameOf(play.voter) }),
    play.seats.length > 1 ? t('severalSeats') : t('company', { others }),
    t('pace'),
  ]);
</script>

{#snippet picture()}<OwnCluster student={play.voter} {clients} />{/snippet}

<Step picture={others < ROW_NODES_MAX ? picture : undefined}>
  {#snippet lead()}
    <div class="title">
      <p class="text-accent">
        {place?.section == null
          ? t('minutes', { minutes })
          : t('sectionAndMinutes', { section: place.section, minutes })}
      </p>
      <h2><LessonText text={title} /></h2>
    </div>
  {/snippet}
  {#snippet closing()}
    <div class="facts v-stack gap-1 text-soft">
      <Paragraphs paragraphs={[joinSentences(...role)]} knownTerms={['node']} />
      {#if isScormPackage}<p>{homeworkText('resuming')}</p>{/if}
    </div>
  {/snippet}
  {#snippet extras()}
    <div class="facts v-stack gap-1 text-soft">
      {#if place !== null && place.buildsOn.length > 0}
        <p class="builds h-wrap">
          {t('buildsOn')}
          {#each place.buildsOn as { title, href, open }, i (i)}
            {#if open !== undefined}
              <button type="button" onclick={open}>
                <LessonText text={title} inline />
              </button>
            {:else if href !== undefined}
              <a {href}><LessonText text={title} inline /></a>
            {:else}
              <b><LessonText text={title} inline /></b>
            {/if}
          {/each}
        </p>
      {/if}
      {#if place !== null && slide.lesson.sourceTitle !== undefined}<p>{t('modelWritten')}</p>{/if}
    </div>
  {/snippet}
</Step>

<style>
  .title p {
    margin-bottom: 0.15em;
    font-size: var(--type-s);
    font-weight: 650;
  }
  h2 {
    font-size: calc(1.35 * var(--headline));
    font-weight: 780;
    letter-spacing: -0.025em;
  }
  .facts {
    font-size: var(--type-s);
  }
  .builds {
    align-items: baseline;
    gap: 0 0.7em;
  }
  button,
  a {
    padding: 0.2em 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-weight: 620;
    text-align: start;
    text-decoration: underline;
  }
</style>
