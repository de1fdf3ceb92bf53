<script lang="ts">
  import type { Snippet } from 'svelte';
  import { currentEngine } from '../../../shared/engine/engines.ts';
  import { fetchLessons, type OfferedLesson } from '../net/lessons.ts';
  import Button from '../ui/Button.svelte';
  import Segmented from '../ui/Segmented.svelte';
  import { recall, remember } from '../ui/storage.ts';
  import { numberOf, sectionsOf, type Order } from './sections.ts';
  import { lessonsWords as t } from './words.ts';
  import { serverPath } from '../ui/server-path.ts';

  /** The lessons that come with the product, by topic, by time or by course: one press gives one. */
  type Props = {
    /** Names of lessons that the class has had. */
    readonly given: readonly string[];
    readonly onchoose: (lesson: OfferedLesson) => void;
    /** Shown beside the choice of order. */
    readonly toolbar: Snippet;
    /** Shown below the lesson with this ID. */
    readonly status: Snippet<[string]>;
  };
  let { given, onchoose, toolbar, status }: Props = $props();

  const KEPT = 'lessons-order';
  const orders = Object.entries(t.orders).map(([value, label]) => ({ value: value as Order, label }));
  let order = $state<Order>(orders.find(({ value }) => value === recall(KEPT))?.value ?? 'topic');
  let lessons = $state.raw(fetchLessons());

  function needs({ system, nodes, minutes }: OfferedLesson): string {
    const title = currentEngine.systems.find(({ id }) => id === system)?.title ?? system;
    return t.needs(minutes, title, nodes);
  }
</script>

<div class="toolbar">
  <!-- Whoever gives a course finds it again for its next lesson. -->
  <Segmented
    label={t.order}
    hideLabel
    compact
    options={orders}
    bind:value={order}
    onchange={(chosen) => remember(KEPT, chosen)}
  />
  {@render toolbar()}
</div>
{#if t.about[order] !== ''}<p class="soft">{t.about[order]}</p>{/if}
{#await lessons then offered}
  {#each sectionsOf(offered, order) as section (section.title)}
    {#if section.title !== ''}<h3>{section.title}</h3>{/if}
    <ul>
      {#each section.lessons as lesson (lesson.id)}
        <li>
          <button type="button" onclick={() => onchoose(lesson)}>
            <b><span class="number">{numberOf(lesson)}</span> {lesson.title}</b>
            <span>{needs(lesson)}{given.includes(lesson.id) ? ` · ${t.given}` : ''}</span>
          </button>
          <a
            href={serverPath(`/api/lessons/${lesson.id}`)}
            download="{lesson.id}.json"
            aria-label={t.file(lesson.title)}
            title={t.file(lesson.title)}>↓</a
          >
          {@render status(lesson.id)}
        </li>
      {/each}
    </ul>
    {#if section.homework !== ''}<p class="soft"><b>{t.homework}:</b> {section.homework}</p>{/if}
  {/each}
{:catch}
  <p role="alert">{t.failed}</p>
  <div><Button onclick={() => (lessons = fetchLessons())}>{t.retry}</Button></div>
{/await}

<style>
  .toolbar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
  }
  h3 {
    margin-top: var(--space-2);
    font-size: var(--text-m);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 19rem), 1fr));
    gap: var(--space-2);
  }
  li {
    display: flex;
    flex-wrap: wrap;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  button {
    flex: 1;
    display: grid;
    align-content: start;
    gap: 2px;
    min-width: 0;
    padding: var(--space-2) var(--space-3);
    border: 0;
    background: none;
    color: var(--ink);
    font: inherit;
    text-align: left;
    cursor: pointer;
  }
  button:hover b {
    text-decoration: underline;
  }
  li span,
  .soft {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  li .number {
    font-size: inherit;
  }
  a {
    display: grid;
    place-items: center;
    width: var(--target);
    color: var(--ink-soft);
    text-decoration: none;
  }
</style>
