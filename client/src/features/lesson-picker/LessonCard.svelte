<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import { pathOf } from '../../ui/router.ts';
  import type { CatalogueEntry } from './catalogue.ts';
  import CourseCard from './CourseCard.svelte';
  import LessonSketch from './LessonSketch.svelte';
  import { soloLink } from './links.ts';
  import { lessonsWords as t } from './words.ts';

  type Props = {
    readonly lesson: CatalogueEntry;
    /** Its place under the heading above it, or null where that has no order. */
    readonly position: number | null;
    readonly isGiven: boolean;
    readonly hasLinks: boolean;
    readonly onteach: (() => void) | null;
    /** Progress or a refusal. */
    readonly children: Snippet;
  };
  let { lesson, position, isGiven, hasLinks, onteach, children }: Props = $props();

  const { id, minutes, minutesAfterRound, file, systemTitle, guide } = $derived(lesson);
  const name = $derived(file.words.title);
  const progress = $derived(isGiven ? ` · ${t.given}` : '');
</script>

<CourseCard
  title={name}
  {position}
  details={t.needs(minutes, systemTitle, minutesAfterRound) + progress}
  concepts={guide?.concepts ?? []}
>
  {#snippet picture()}<LessonSketch lesson={file} />{/snippet}
  {#if onteach !== null}
    <Button size="s" aria-label={t.action(name, t.teach)} onclick={onteach}>{t.teach}</Button>
  {/if}
  {#if hasLinks}
    <Button size="s" href={soloLink(id)} aria-label={t.action(name, t.tryAlone)}>{t.tryAlone}</Button>
  {/if}
  <a
    href={pathOf({ name: 'lesson', id })}
    target={hasLinks ? undefined : '_blank'}
    aria-label={t.action(name, t.preview)}>{t.preview}</a
  >
  {@render children()}
</CourseCard>
