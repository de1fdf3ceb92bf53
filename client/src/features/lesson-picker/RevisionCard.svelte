<script lang="ts">
  import ListChecks from '@lucide/svelte/icons/list-checks';
  import Button from '#client/src/ui/Button.svelte';
  import { pathOf } from '#client/src/ui/router.ts';
  import CourseCard from './CourseCard.svelte';
  import { t } from './messages.ts';

  const title = $derived(t('revision.title'));
</script>

<CourseCard {title} details={t('revision.details')} concepts={['definitions', 'real-systems', 'self-test']}>
  {#snippet picture()}
    <div class="centered text-accent" aria-hidden="true">
      <ListChecks size={48} />
    </div>
  {/snippet}
  <Button
    size="s"
    href={pathOf({ name: 'revision' })}
    target="_blank"
    aria-label={t('action', { title, action: t('revision.open') })}
  >
    {t('revision.open')}
  </Button>
</CourseCard>

<style>
  div {
    height: 7rem;
    background: var(--sunken);
  }
</style>
