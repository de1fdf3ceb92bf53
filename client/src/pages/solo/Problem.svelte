<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t as common } from '../../text/messages.ts';
  import { PRODUCT_NAME } from '../../text/product.ts';
  import Button from '../../ui/Button.svelte';
  import LessonText from '../../ui/LessonText.svelte';
  import Page from '../../ui/Page.svelte';
  import { pathOf } from '../../ui/router.ts';

  /** Says why there is no class on this page. `children`: buttons that may help. */
  type Props = { readonly title: string; readonly text: string; readonly children?: Snippet };
  let { title, text, children }: Props = $props();
</script>

<Page title="{title} · {PRODUCT_NAME}">
  <div class="card v-stack gap-4 break-anywhere" role="alert">
    <h1 class="text-xl">{title}</h1>
    <p><LessonText {text} /></p>
    {@render children?.()}
    <Button href={pathOf({ name: 'home' })} wide>{common('toStart')}</Button>
  </div>
</Page>
