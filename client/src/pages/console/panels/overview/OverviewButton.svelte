<script lang="ts">
  import LayoutGrid from '@lucide/svelte/icons/layout-grid';
  import Button from '#client/src/ui/Button.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { t } from '../plan/messages.ts';
  import { openOverviewBy } from './open-overview.ts';

  const { classroom }: { readonly classroom: ConsoleClassroom } = $props();
</script>

<span>
  <Button
    size={classroom.isPresenting ? 's' : 'm'}
    title={t('overview.key')}
    aria-label={t('overview')}
    aria-haspopup="dialog"
    aria-keyshortcuts="O"
    onclick={(event) => openOverviewBy(event, classroom)}
  >
    {#snippet icon()}<LayoutGrid size={18} aria-hidden="true" />{/snippet}
    {t('overview')}
  </Button>
</span>

<style>
  span {
    display: grid;
    flex: none;
  }
  @media (max-width: 64rem) {
    span :global(svg + span) {
      display: none;
    }
  }
  /* A phone needs the room for the large button, and has the overview in its menu. */
  @media (max-width: 36rem) {
    span {
      display: none;
    }
  }
</style>
