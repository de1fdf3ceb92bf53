<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { LiveRound } from '#shared/lessons/courses.ts';
  import { LIVE_ROUND_TITLES } from '#shared/lessons/english/courses.ts';
  import Button from '../../ui/Button.svelte';
  import BoardThumbnail from './BoardThumbnail.svelte';
  import CourseCard from './CourseCard.svelte';
  import { planLink, soloLink } from './links.ts';
  import { lessonsWords as t } from './words.ts';

  type Props = {
    readonly round: LiveRound;
    readonly isGiven: boolean;
    readonly hasLinks: boolean;
    /** Null where no class can be opened. */
    readonly onteach: (() => void) | null;
    /** Progress or a refusal. */
    readonly children: Snippet;
  };
  let { round, isGiven, hasLinks, onteach, children }: Props = $props();

  const { about, concepts } = $derived(t.rounds[round.id]);
  const title = $derived(LIVE_ROUND_TITLES[round.id]);
  const details = $derived(t.needs(round.minutes, about) + (isGiven ? ` · ${t.given}` : ''));
</script>

<CourseCard {title} {details} {concepts}>
  {#snippet picture()}
    <div class="sketch centered"><BoardThumbnail board={round.board} /></div>
  {/snippet}
  {#if onteach !== null}
    <Button size="s" aria-label={t.action(title, t.teach)} onclick={onteach}>{t.teach}</Button>
  {/if}
  {#if hasLinks}
    <Button size="s" href={soloLink(round.id)} aria-label={t.action(title, t.tryAlone)}>{t.tryAlone}</Button>
  {/if}
  <a href={planLink(round)} target={hasLinks ? undefined : '_blank'}>{t.teachingPlan}</a>
  {@render children()}
</CourseCard>

<style>
  .sketch {
    grid-template-columns: 6rem;
    justify-content: center;
    height: 7rem;
    background: var(--sunken);
  }
</style>
