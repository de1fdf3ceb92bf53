<script lang="ts">
  import Button from '#client/src/ui/Button.svelte';
  import { t } from './messages.ts';

  /** Saves homework as a SCORM package. `fragment`: of the homework's link. */
  let { fragment, onsave }: { readonly fragment: string; readonly onsave: () => void } = $props();

  let status = $state<string | null>(null);
  let isBusy = $state(false);

  async function save(): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    status = t('share.scormBusy');
    try {
      const { saveScormPackage } = await import('./scorm-download.ts');
      status = t('share.scormSaved', { file: await saveScormPackage(fragment) });
      onsave();
    } catch {
      status = t('share.scormFailed');
    }
    isBusy = false;
  }
</script>

<div>
  <Button size="s" aria-disabled={isBusy} onclick={() => void save()}>{t('share.scorm')}</Button>
  <p class="text-soft break-anywhere" aria-live="polite">{status ?? t('share.scormText')}</p>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
  }
  p {
    flex: 1 1 14rem;
    font-size: var(--text-s);
  }
</style>
