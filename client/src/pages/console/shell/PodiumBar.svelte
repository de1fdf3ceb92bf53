<script lang="ts">
  import GradebookButton from '../../../features/report/GradebookButton.svelte';
  import Button from '../../../ui/Button.svelte';
  import type { Cues } from '../state/cues.svelte.ts';
  import Refused from './Refused.svelte';
  import { t } from '../messages.ts';

  /** After a class with lessons: the podium on the wall, and the gradebook. */
  type Props = {
    readonly cues: Cues;
    readonly isShown: boolean;
    readonly code: string;
    readonly secret: string;
  };
  const { cues, isShown, code, secret }: Props = $props();
</script>

<section class="h-stack h-wrap gap-3" aria-label={t('podium.title')}>
  <p role="status">{isShown ? t('podium.shown') : t('podium.hidden')}</p>
  <Button size="s" onclick={() => cues.podium(!isShown)}
    >{isShown ? t('podium.hide') : t('podium.show')}</Button
  >
  <GradebookButton {code} {secret} size="s" />
  <Refused commands={cues} control="podium" />
</section>

<style>
  section {
    padding: var(--space-2) var(--space-4);
    background: var(--accent-tint);
  }
</style>
