<script lang="ts">
  import { liveClassLink, soloLink } from '#client/src/features/lesson-picker/links.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { isSolo } from '#client/src/ui/site.ts';
  import type { ConsoleProps } from '../../frame/activity.ts';
  import SideSection from '../../frame/SideSection.svelte';
  import { t } from './messages.ts';

  /** Leads a visitor without a class to the same round for one person. */
  const { clusterConsole }: ConsoleProps = $props();

  const { hasNoClass, currentPart } = $derived(clusterConsole.classroom);
</script>

{#if hasNoClass && !isSolo && clusterConsole.class?.held !== true}
  <SideSection title={t('alone.title')}>
    <p class="text-s">{t('alone.text')}</p>
    <Button size="s" href={currentPart === null ? liveClassLink() : soloLink(currentPart)}>
      {t('alone.play')}
    </Button>
  </SideSection>
{/if}
