<script lang="ts">
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Card from './Card.svelte';
  import Fitted from '../frame/Fitted.svelte';
  import { t } from './messages.ts';

  /** A term without a picture, under its name: what it means, and why the run came out that way. */
  const { definition, why }: { readonly definition: string; readonly why: string } = $props();
</script>

<Fitted>
  <div class="slide" data-caption>
    <p class="definition"><LessonText text={definition} /></p>
    <Card title={t('why')}>
      <p class="why"><LessonText text={why} /></p>
    </Card>
  </div>
</Fitted>

<style>
  .slide {
    display: grid;
    align-content: start;
    gap: 1.6em;
  }
  p {
    font-size: var(--type-2xl);
    text-wrap: pretty;
  }
  .definition {
    color: var(--accent);
    font-weight: 700;
  }
  @container (orientation: portrait) and (max-width: 32rem) {
    p {
      font-size: var(--type-l);
    }
  }
</style>
