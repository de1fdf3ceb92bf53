<script lang="ts">
  import Button from '#client/src/ui/Button.svelte';
  import { classPath } from '#client/src/ui/router.ts';
  import type { Cues } from '../state/cues.svelte.ts';
  import Refused from '../frame/Refused.svelte';
  import { t } from '../messages.ts';

  /** After a class with lessons: the podium on the wall, and the way to the marks. */
  type Props = {
    readonly cues: Cues;
    readonly isShown: boolean;
    readonly classId: string | null;
  };
  const { cues, isShown, classId }: Props = $props();
</script>

<section class="h-stack h-wrap gap-3" aria-label={t('podium.title')}>
  <p role="status">{isShown ? t('podium.shown') : t('podium.hidden')}</p>
  <Button size="s" onclick={() => cues.podium(!isShown)}>
    {isShown ? t('podium.hide') : t('podium.show')}
  </Button>
  {#if classId !== null}
    <Button size="s" href={classPath(classId, 'marks')} target="_blank">
      {t('podium.marks')}
    </Button>
  {/if}
  <Refused commands={cues} control="podium" />
</section>

<style>
  section {
    padding: var(--space-2) var(--space-4);
    background: var(--accent-tint);
  }
</style>
