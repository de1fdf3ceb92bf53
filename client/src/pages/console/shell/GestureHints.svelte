<script lang="ts">
  import { t } from '../../../diagrams/stage/live/messages.ts';
  import SideSection from './SideSection.svelte';
</script>

<SideSection title={t('title')}>
  <ul>
    {#each ['cut', 'heal', 'move', 'node'] as const as hint (hint)}<li>{t(`hint.${hint}`)}</li>{/each}
  </ul>
</SideSection>

<style>
  ul {
    display: grid;
    gap: var(--space-1);
    font-size: var(--text-s);
  }
</style>
