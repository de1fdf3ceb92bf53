<script lang="ts">
  import type { ClassSummary } from '#shared/wire/class-list.ts';
  import RoundPicture from '#client/src/features/story/figures/RoundPicture.svelte';
  import { storyPath } from '#client/src/features/story/story-path.ts';
  import { fetchCover } from '#client/src/net/classes.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { classPath } from '#client/src/ui/router.ts';
  import { className, factsText, subjectText } from './class-text.ts';
  import ClusterSymbol from './ClusterSymbol.svelte';
  import { t } from './messages.ts';
  import Thumbnail from './Thumbnail.svelte';

  /** A class in the list. The whole card leads to its page. */
  let { summary }: { readonly summary: ClassSummary } = $props();

  const id = $derived(summary.id);
  const name = $derived(className(summary));
</script>

<li class="card">
  <Thumbnail>
    {#await fetchCover(id).catch(() => null) then round}
      {#if round === null}<ClusterSymbol />{:else}<RoundPicture kind="result" {round} own={null} />{/if}
    {/await}
  </Thumbnail>
  <div class="v-stack contained gap-1 break-anywhere">
    <h2 class="text-l">
      <a href={classPath(id)}><bdi>{name}</bdi></a>
    </h2>
    <p class="text-s">{subjectText(summary)}</p>
    <p class="text-s text-soft">{factsText(summary)}</p>
    {#if summary.damaged}<p class="text-s text-fail">{t('damaged')}</p>{/if}
  </div>
  <div class="buttons">
    <Button tone="primary" href={classPath(id)} aria-label={t('openNamed', { name })}>{t('open')}</Button>
    <Button href={storyPath(id)} aria-label={t('watchNamed', { name })}>{t('watch')}</Button>
  </div>
</li>

<style>
  li {
    position: relative;
    display: grid;
    grid-template-columns: 7.5rem minmax(0, 1fr) auto;
    gap: var(--space-2) var(--space-4);
    align-items: center;
  }
  li:hover {
    border-color: var(--line-strong);
    box-shadow: var(--shadow);
  }
  h2 a {
    color: inherit;
    text-decoration: none;
  }
  h2 a:hover {
    text-decoration: underline;
  }
  h2 a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  .buttons {
    position: relative;
    display: grid;
    gap: var(--space-2);
  }
  @media (max-width: 34rem) {
    li {
      grid-template-columns: 5.5rem minmax(0, 1fr);
      grid-template-rows: auto 1fr;
      column-gap: var(--space-3);
      align-items: start;
      padding: var(--space-3);
    }
    li > :nth-child(2) {
      grid-area: 1 / 2 / 3;
    }
  }
</style>
