<script lang="ts">
  import Button from '../../ui/Button.svelte';
  import { lessonsWords } from './words.ts';

  /** Saves homework as a SCORM package. `fragment`: of the homework's link. */
  let { fragment }: { readonly fragment: string } = $props();

  const t = lessonsWords.share;
  let status = $state<string>(t.scormText);
  let isBusy = $state(false);

  async function save(): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    status = t.scormBusy;
    try {
      const { saveScormPackage } = await import('./scorm-download.ts');
      status = t.scormSaved(await saveScormPackage(fragment));
    } catch {
      status = t.scormFailed;
    }
    isBusy = false;
  }
</script>

<div>
  <Button size="s" aria-disabled={isBusy} onclick={() => void save()}>{t.scorm}</Button>
  <p class="text-soft break-anywhere" aria-live="polite">{status}</p>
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
