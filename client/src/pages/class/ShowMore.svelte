<script lang="ts">
  import { problemOf } from '#client/src/features/sign-in/problem.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { t } from './messages.ts';
  import type { PagedList } from './paged-list.svelte.ts';

  /** The end of a paged list: what is loading or has failed, and the button for the next page. */
  type Props = {
    readonly list: Pick<
      PagedList<{ id: string }>,
      'items' | 'hasMore' | 'isLoading' | 'failure' | 'loadMore'
    >;
  };
  let { list }: Props = $props();
</script>

{#if list.failure !== null}<p role="alert" lang="en">{problemOf(list.failure.error)}</p>{/if}
{#if list.isLoading && list.items.length === 0}
  <p>{common('loading')}</p>
{:else if list.hasMore}
  <div>
    <Button onclick={() => void list.loadMore()}>
      {list.failure === null ? t('more') : common('tryAgain')}
    </Button>
  </div>
{/if}
