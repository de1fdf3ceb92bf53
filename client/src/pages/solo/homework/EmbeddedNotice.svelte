<script module lang="ts">
  import { PRODUCT_NAME } from '../../../text/product.ts';
  import { readStorage, writeStorage } from '../../../ui/storage.ts';

  const SEEN = 'embedded-notice-seen';

  /** WebKit, which every browser on an iPhone uses, keeps another site's frame's storage only until it quits. */
  export function needsEmbeddedNotice(): boolean {
    const isWebKit =
      navigator.userAgent.includes('AppleWebKit') && !/Chrom(?:e|ium)\//.test(navigator.userAgent);
    return isWebKit && isInForeignPage() && readStorage(SEEN, 'tab') === null;
  }

  function isInForeignPage(): boolean {
    try {
      return top?.location.origin !== location.origin;
    } catch {
      return true;
    }
  }
</script>

<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import CopyText from '../../../ui/CopyText.svelte';
  import Page from '../../../ui/Page.svelte';
  import { isScormPackage } from '../../../ui/site.ts';
  import { homeworkWords } from './words.ts';

  /** Comes before the first step, while moving to a tab of its own still costs nothing. */
  let { oncontinue }: { readonly oncontinue: () => void } = $props();

  const t = homeworkWords.embedded;

  function stay(): void {
    writeStorage(SEEN, '', 'tab');
    oncontinue();
  }
</script>

<Page title="{t.title} · {PRODUCT_NAME}">
  <div class="card v-stack contained gap-4">
    <h1 class="text-xl">{t.title}</h1>
    <p role="alert">{isScormPackage ? t.inPackage : t.text}</p>
    {#if !isScormPackage}
      <Button tone="primary" wide href={location.href} target="_blank">{t.ownTab}</Button>
      <CopyText label={t.link} text={location.href} />
    {/if}
    <Button wide onclick={stay}>{t.stay}</Button>
  </div>
</Page>
