<script lang="ts">
  import { onMount } from 'svelte';
  import { nameSearch } from '#shared/classroom/name-search.ts';
  import { SAMPLE_CLASS } from '#shared/classroom/recording-id.ts';
  import { fetchClass } from '#client/src/net/classes.ts';
  import { HttpError } from '#client/src/net/reply.ts';
  import { askToSignIn } from '#client/src/net/sign-in.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Page from '#client/src/ui/Page.svelte';
  import { isSolo, isStaticSite } from '#client/src/ui/site.ts';
  import DropFile from '#client/src/features/recording-file/DropFile.svelte';
  import { t as signInText } from '#client/src/features/sign-in/messages.ts';
  import ClassCard from './ClassCard.svelte';
  import { ClassSource } from './class-source.svelte.ts';
  import { className, playedTitles } from './class-text.ts';
  import { t } from './messages.ts';
  import { PagedList } from './paged-list.svelte.ts';
  import ShowMore from './ShowMore.svelte';
  import SignOut from './SignOut.svelte';

  /** The stored classes that this browser may see, the sample class, and the way to open a recording file. */
  const hasStore = isSolo || !isStaticSite;
  const source = new ClassSource();
  const list = new PagedList((after) => source.load(after));
  const sample = fetchClass(SAMPLE_CLASS).catch(() => null);
  onMount(() => void (hasStore && list.loadMore()));

  const error = $derived(list.failure?.error);
  const needsSignIn = $derived(error instanceof HttpError && error.code === 'sign-in');
  /** The classes come first, so the sample waits for them instead of being pushed away under a finger. */
  const isWaiting = $derived(list.isLoading && list.items.length === 0);

  /** Fewer classes are found at a glance. */
  const SEARCHABLE_MIN = 6;
  /** A search loads this many classes by itself. Beyond them, Show more searches the next page. */
  const SEARCHED_MAX = 500;
  let query = $state('');
  const isSearching = $derived(query.trim() !== '');
  const found = $derived.by(() => {
    const isFound = nameSearch(query);
    return list.items.filter((summary) =>
      [className(summary), ...playedTitles(summary)].some((name) => isFound({ name })),
    );
  });
  const searchesOn = $derived(
    isSearching && list.hasMore && list.failure === null && list.items.length < SEARCHED_MAX,
  );
  $effect(() => {
    if (searchesOn && !list.isLoading) void list.loadMore();
  });

  async function signIn(): Promise<void> {
    if (await askToSignIn()) await list.loadMore();
  }
</script>

<Page title={common('classes')} wide>
  <div class="v-stack contained gap-4">
    <div class="head h-stack h-wrap gap-3">
      <h1>{common('classes')}</h1>
      {#if !isStaticSite && !isSolo && !list.isLoading}<SignOut />{/if}
      <DropFile />
    </div>
    {#if needsSignIn}
      <p class="h-stack h-wrap gap-3">{t('signedOut')} <Button onclick={signIn}>{t('signIn')}</Button></p>
    {:else if source.isOwnOnly}
      <p class="text-soft">{t('ownOnly')}</p>
    {:else if hasStore && !list.hasMore && list.items.length === 0}
      <p class="text-soft">{t('none')}</p>
    {/if}
    {#if list.items.length >= SEARCHABLE_MIN}
      <div class="h-stack h-wrap gap-3">
        <input type="search" aria-label={t('search')} placeholder={t('search')} bind:value={query} />
        <p class="text-s text-soft" role="status">
          {#if searchesOn}
            {t('searching')}
          {:else if isSearching}
            {t(list.hasMore ? 'foundSoFar' : 'found', { count: found.length, of: list.items.length })}
          {/if}
        </p>
      </div>
    {/if}
    <ul>
      {#each found as summary (summary.id)}<ClassCard {summary} />{/each}
      {#await sample then summary}
        {#if summary !== null && !isWaiting && !isSearching}<ClassCard {summary} />{/if}
      {/await}
    </ul>
    {#if hasStore && !needsSignIn && !searchesOn}<ShowMore {list} />{/if}
    {#if source.isOwnOnly}<p class="text-s text-soft">{signInText('operator.toList')}</p>{/if}
    <p class="text-s text-soft">{t('file.hint')}</p>
  </div>
</Page>

<style>
  h1 {
    flex: 1;
    font-size: var(--text-2xl);
  }
  input {
    width: min(100%, 24rem);
    min-height: var(--target);
    padding: 0 var(--space-3);
    border-radius: var(--radius-m);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(30rem, 100%), 1fr));
    gap: var(--space-4);
    padding: 0;
    list-style: none;
  }
</style>
