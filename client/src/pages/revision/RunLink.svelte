<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import type { Evidence } from './content.ts';
  import { evidenceLink } from './evidence-link.ts';
  import { t } from './messages.ts';

  /** Opens the run that shows a point. It uses a new tab, so that the self-test keeps its answers. */
  let { evidence, subject }: { readonly evidence: Evidence; readonly subject: string } = $props();

  const label = $derived('system' in evidence ? t('results') : t('watch'));
</script>

<a
  class="text-s text-strong"
  href={evidenceLink(evidence)}
  target="_blank"
  aria-label={t('linkTo', { action: label, subject })}
>
  <Play size={14} aria-hidden="true" />{label}
</a>

<style>
  a {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    width: fit-content;
    min-height: 1.75rem;
    white-space: nowrap;
  }
  @media (pointer: coarse) {
    a {
      min-height: 2.75rem;
    }
  }
  @media print {
    a {
      display: none;
    }
  }
</style>
