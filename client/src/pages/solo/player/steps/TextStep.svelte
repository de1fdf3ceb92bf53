<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Step from '../Step.svelte';
  import Headline from './Headline.svelte';

  /** A slide with text alone. */
  const { caption, body }: { readonly caption: string; readonly body: string | null } = $props();
</script>

{#snippet text()}
  <p><LessonText text={body ?? ''} /></p>
{/snippet}

<Step outcome={body === null ? undefined : text}>
  {#snippet lead()}<Headline text={caption} />{/snippet}
</Step>
