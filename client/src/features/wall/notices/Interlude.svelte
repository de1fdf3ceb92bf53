<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Fitted from '../../frame/Fitted.svelte';
  import Frame from '../../frame/Frame.svelte';
  import type { JoinDetails } from '../../frame/join-details.ts';

  /** A title alone, while the teacher shows their own slides or no part has begun. `title` may be empty. */
  type Props = { readonly plan: string; readonly title: string; readonly join: JoinDetails };
  const { plan, title, join }: Props = $props();
</script>

<Frame where={title === '' ? [] : [plan]} headline={{ text: title || plan, isInContent: true }} {join} isPage>
  <Fitted>
    <p class="break-anywhere"><LessonText text={title || plan} inline /></p>
  </Fitted>
</Frame>

<style>
  p {
    align-self: center;
    font-size: var(--type-4xl);
    font-weight: 800;
    line-height: 1.15;
    text-align: center;
    text-wrap: balance;
  }
</style>
