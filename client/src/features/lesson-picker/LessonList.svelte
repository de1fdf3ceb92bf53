<script lang="ts">
  import type { Snippet } from 'svelte';
  import { CORE_CLASSES, positionOf } from '../../../../shared/lessons/courses.ts';
  import { t as common } from '../../text/messages.ts';
  import Button from '../../ui/Button.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import { readStorage, writeStorage } from '../../ui/storage.ts';
  import type { CatalogueEntry } from './catalogue.ts';
  import HomeworkLink from './HomeworkLink.svelte';
  import LessonCard from './LessonCard.svelte';
  import { courseHomeworkLink } from './links.ts';
  import { searchLessons } from './search.ts';
  import { sectionsOf, type Order } from './sections.ts';
  import { lessonsWords as t } from './words.ts';

  /** The built-in lessons as cards, by topic, by time or by week. */
  type Props = {
    /** IDs of the lessons that the class has had. */
    readonly given: readonly string[];
    /** Whether to offer links that leave the page. */
    readonly hasLinks: boolean;
    /** Null where no class can be opened. */
    readonly onchoose: ((lesson: CatalogueEntry) => void) | null;
    /** Shown beside the choice of order. */
    readonly toolbar: Snippet;
    /** Shown below the lesson with this ID. */
    readonly status: Snippet<[string]>;
  };
  let { given, hasLinks, onchoose, toolbar, status }: Props = $props();

  const STORAGE_KEY = 'lessons-order';
  const orders = Object.entries(t.orders).map(([value, label]) => ({ value: value as Order, label }));
  const catalogue = import('./catalogue.ts');
  let order = $state<Order>(orders.find(({ value }) => value === readStorage(STORAGE_KEY))?.value ?? 'topic');
  let query = $state('');

  const isSearching = $derived(query.trim() !== '');
  const shownOrder = $derived(isSearching ? 'topic' : order);

  function minutesOf(ids: readonly string[], lessons: readonly CatalogueEntry[]): number {
    return lessons.reduce((sum, { id, minutes }) => sum + (ids.includes(id) ? minutes : 0), 0);
  }
</script>

<div class="toolbar">
  <input type="search" aria-label={t.search} placeholder={t.searchHint} bind:value={query} />
  <!-- Whoever gives a course finds it again for its next lesson. -->
  <Segmented
    label={t.order}
    hideLabel
    compact
    options={orders}
    bind:value={order}
    onchange={(chosen) => {
      query = '';
      writeStorage(STORAGE_KEY, chosen);
    }}
  />
  {@render toolbar()}
</div>
{#if shownOrder === 'semester'}
  <p class="soft">{t.aboutSemester}</p>
  <HomeworkLink label={t.share.course} link={courseHomeworkLink(shownOrder)} />
{/if}
{#await catalogue then { CATALOGUE }}
  {@const found = searchLessons(CATALOGUE, query)}
  <p class={isSearching ? 'soft' : 'unseen'} aria-live="polite">{isSearching ? t.found(found.length) : ''}</p>
  {#each sectionsOf(found, shownOrder) as section (section.title)}
    <h3>{section.title}</h3>
    {#if section.isCore && !isSearching}
      {@const [first, second] = CORE_CLASSES}
      <p class="soft">
        {t.aboutCore(first.length, minutesOf(first, CATALOGUE), minutesOf(second, CATALOGUE))}
      </p>
      <details>
        <summary>{t.share.core}</summary>
        <HomeworkLink label={t.share.course} link={courseHomeworkLink('core')} />
      </details>
    {/if}
    <ul>
      {#each section.lessons as lesson (lesson.id)}
        <LessonCard
          {lesson}
          position={shownOrder === 'topic' ? (positionOf(lesson.id)?.position ?? null) : null}
          {hasLinks}
          isGiven={given.includes(lesson.id)}
          onteach={onchoose === null ? null : () => onchoose(lesson)}
        >
          {@render status(lesson.id)}
        </LessonCard>
      {/each}
    </ul>
    {#if section.homework !== undefined}<p class="soft"><b>{t.homework}:</b> {section.homework}</p>{/if}
  {/each}
{:catch}
  <p role="alert">{t.failed}</p>
  <div><Button onclick={() => location.reload()}>{common('reload')}</Button></div>
{/await}

<style>
  .toolbar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
  }
  input {
    flex: 1 1 15rem;
    min-width: 0;
    min-height: 2.5rem;
    padding: 0 var(--space-3);
    border-radius: var(--radius-m);
  }
  input::placeholder {
    color: var(--ink-faint);
    opacity: 1;
  }
  h3 {
    margin-top: var(--space-3);
    font-size: var(--text-l);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 18.5rem), 1fr));
    gap: var(--space-4);
  }
  summary {
    padding-block: var(--space-1);
    font-size: var(--text-s);
    font-weight: 600;
    cursor: pointer;
  }
  .soft {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
</style>
