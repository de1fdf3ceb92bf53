<script lang="ts">
  import { onMount } from 'svelte';
  import { CHALLENGE_IDS } from '#shared/challenges/rules.ts';
  import { TASKS } from '#shared/challenges/tasks.ts';
  import { pendingHomework, splitAssignedKey } from '#client/src/features/browser-data/homework-list.ts';
  import { t as challengeText } from '#client/src/features/challenges/messages.ts';
  import Workbench from '#client/src/features/challenges/Workbench.svelte';
  import { workspaceOf } from '#client/src/features/challenges/workspace.svelte.ts';
  import { challengeHomeworkLink } from '#client/src/features/lesson-picker/links.ts';
  import HomeworkLink from '#client/src/features/lesson-picker/HomeworkLink.svelte';
  import { t as common } from '#client/src/text/messages.ts';
  import { PRODUCT_NAME } from '#client/src/text/product.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import Icon from '#client/src/ui/Icon.svelte';
  import { check } from '#client/src/ui/icons.ts';
  import Page from '#client/src/ui/Page.svelte';
  import { router } from '#client/src/ui/router.svelte.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import SiteHeader from '#client/src/ui/SiteHeader.svelte';

  /** The challenges. Without an `id`, the first that this browser has not passed. */
  const { id }: { readonly id: string | null } = $props();

  const ladder = CHALLENGE_IDS.map(workspaceOf);
  const next = ladder.find(({ draft }) => !draft.hasPassed);
  const current = $derived(id === null ? next : ladder.find(({ challenge }) => challenge === id));
  const following = $derived(current && ladder[ladder.indexOf(current) + 1]?.challenge);
  const homework = $derived(
    pendingHomework().find(
      ({ keys: [key = ''] }) => splitAssignedKey(key).part === `challenge:${current?.challenge}`,
    ),
  );
  let isSharing = $state(false);

  // After a pass, a reload would otherwise open the next challenge.
  onMount(() => {
    if (id === null && next !== undefined) router.remember(pathOf({ name: 'challenge', id: next.challenge }));
  });
</script>

<svelte:head>
  {#if current !== undefined}<title>{TASKS[current.challenge].title} · {PRODUCT_NAME}</title>{/if}
</svelte:head>

{#if current === undefined}
  <Page title={common('notFoundTitle')}>
    <h1>{common('notFoundTitle')}</h1>
    <p>{common('notFoundText')}</p>
    <Button href={pathOf({ name: 'challenge', id: null })} tone="primary">{challengeText('list')}</Button>
  </Page>
{:else}
  <Workbench workspace={current}>
    {#snippet afterPass()}
      {#if following !== undefined}
        <Button tone="primary" href={pathOf({ name: 'challenge', id: following })}>
          {challengeText('next', { title: TASKS[following].title })}
        </Button>
      {/if}
    {/snippet}
    <SiteHeader hasNavigation>
      <Button size="s" aria-haspopup="dialog" onclick={() => (isSharing = true)}>
        {challengeText('setHomework')}
      </Button>
    </SiteHeader>
    <nav aria-label={challengeText('list')}>
      {#each ladder as { challenge, draft } (challenge)}
        <a
          class="text-soft text-strong"
          href={pathOf({ name: 'challenge', id: challenge })}
          aria-current={challenge === current.challenge ? 'page' : undefined}
        >
          {#if draft.hasPassed}
            <Icon path={check} size={16} /><span class="unseen">{challengeText('passed')}:</span>
          {/if}
          {TASKS[challenge].title}
        </a>
      {/each}
    </nav>
    {#if homework !== undefined}
      <p class="homework callout tint-info text-s">
        {challengeText('alsoHomework')} <a href={homework.link}>{challengeText('openHomework')}</a>
      </p>
    {/if}
  </Workbench>
  <Dialog title={challengeText('setHomework')} bind:open={isSharing}>
    <HomeworkLink
      label={challengeText('homeworkLink')}
      link={challengeHomeworkLink(current.challenge)}
      text={challengeText('aboutHomework')}
      hasPackage={false}
    />
  </Dialog>
{/if}

<style>
  .homework {
    margin-bottom: var(--space-2);
  }
  nav {
    display: flex;
    gap: var(--space-1);
    margin-bottom: var(--space-2);
    overflow-x: auto;
  }
  nav a {
    position: relative;
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    min-height: 2.75rem;
    text-decoration: none;
    padding-inline: var(--space-3);
    border-radius: var(--radius-m);
    font-size: var(--text-s);
    white-space: nowrap;
    outline-offset: -3px;
  }
  nav a[aria-current] {
    background: var(--ink);
    color: var(--on-ink);
  }
</style>
