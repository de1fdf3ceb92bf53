<script lang="ts">
  import { slideId, type PlannedSpec } from '#shared/teaching/slide-spec.ts';
  import Item from '../fields/Item.svelte';
  import { t as placeText } from '../text/places/messages.ts';
  import SlideNotes from './SlideNotes.svelte';

  /** A slide that the lesson adds by itself, which opens into its explanation and notes. */
  let { spec }: { readonly spec: PlannedSpec } = $props();

  const id = $derived(slideId(spec));
  const name = $derived(placeText.lookUp(`unnumbered.${spec.kind}`) ?? id);
  let open = $state(false);
</script>

<Item at="words.slides.{id}" label={name}>
  <details bind:open>
    <summary class="text-s">{name}</summary>
    {#if open}<div class="v-stack contained gap-3"><SlideNotes {id} /></div>{/if}
  </details>
</Item>

<style>
  div {
    margin-top: var(--space-3);
  }
</style>
