<script lang="ts">
  import SpokenText from '#client/src/ui/SpokenText.svelte';
  import type { ClassMarks } from './class-marks.svelte.ts';
  import { t } from './messages.ts';

  /** Shows why a correction failed, and tells a screen reader when one is stored. */
  const { marks }: { readonly marks: ClassMarks } = $props();

  const saved = $derived(
    marks.isSaved && marks.table !== null ? [t('saved', { count: marks.table.outOf })] : [],
  );
</script>

{#if marks.refusal !== null}
  <p class="callout tint-fail text-s" role="alert">{t('notSaved')} <span lang="en">{marks.refusal}</span></p>
{/if}
<SpokenText sentences={saved} />
