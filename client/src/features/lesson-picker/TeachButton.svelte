<script lang="ts">
  import { HttpError } from '../../net/http.ts';
  import Button from '../../ui/Button.svelte';
  import type { LessonSource } from './links.ts';
  import { openClass } from './open-class.ts';
  import PickStatus from './PickStatus.svelte';
  import { t } from './messages.ts';

  /** Opens a class with one lesson. Progress and refusals appear after the button. */
  type Props = {
    readonly label: string;
    readonly lesson: LessonSource;
    readonly title: string;
    /** Default: the teacher's own. */
    readonly language?: string | undefined;
    readonly disabled?: boolean;
  };
  let { label, lesson, title, language, disabled = false }: Props = $props();

  let pick = $state.raw<{ kind: 'busy' | 'refused'; text: string } | null>(null);

  async function teach(): Promise<void> {
    if (pick?.kind === 'busy') return;
    pick = { kind: 'busy', text: t('opening') };
    try {
      await openClass(lesson, title, language);
      pick = null;
    } catch (error) {
      const hasReason = error instanceof HttpError && error.message !== '';
      pick = {
        kind: 'refused',
        text: hasReason ? t('refused', { reason: error.message }) : t('unreachable'),
      };
    }
  }
</script>

<Button tone="primary" {disabled} onclick={() => void teach()}>{label}</Button>
{#if pick !== null}<PickStatus {pick} />{/if}
