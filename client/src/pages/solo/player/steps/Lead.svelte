<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from '../../../../features/slides/messages.ts';
  import { narrate } from '../../../../ui/narration.ts';

  /** The heading of a step, which screen readers announce. `given`: the fact that a question needs. */
  type Props = { readonly text: string; readonly given?: string | null; readonly children?: Snippet };
  const { text, given = null, children }: Props = $props();
</script>

<div data-area="lead" {@attach narrate}>
  <h2 dir="auto">{text}</h2>
  {#if given !== null}<p class="given text-accent"><b>{t('given')}</b> <bdi>{given}</bdi></p>{/if}
  {@render children?.()}
</div>
