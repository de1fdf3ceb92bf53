<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import type { PagedList } from './paged-list.svelte.ts';
  import { listWords as words } from './words.ts';

  /** The end of a paged list: what is loading or has failed, and the button for the next page. */
  type Props = {
    readonly list: Pick<
      PagedList<{ id: string }>,
      'items' | 'hasMore' | 'isLoading' | 'problem' | 'loadMore'
    >;
  };
  let { list }: Props = $props();
</script>

{#if list.problem !== null}<p role="alert">{list.problem}</p>{/if}
{#if list.isLoading && list.items.length === 0}
  <p>{words.loading}</p>
{:else if list.hasMore}
  <div>
    <Button onclick={() => void list.loadMore()}>{list.problem === null ? words.more : words.tryAgain}</Button
    >
  </div>
{/if}
