<script lang="ts">
  import Worlds from '../../features/slides/exercises/worlds/Worlds.svelte';
  import { revisionWords as t } from './words.ts';

  /** The proof, as the core course draws it: n2 answers from its own copy in both worlds. */
  const values = ['orange', 'blue'] as const;
  const outcome = import('../../../../shared/teaching/exercises/worlds.ts').then(({ ownCopyOutcome }) =>
    ownCopyOutcome(values),
  );
</script>

<figure class="v-stack contained gap-1">
  <div class="picture">
    {#await outcome then played}<Worlds outcome={played} {values} />{:catch}<p>{t.noPicture}</p>{/await}
  </div>
  <figcaption>{t.twoWorlds}</figcaption>
</figure>

<style>
  figure {
    margin-inline: 0;
  }
  .picture {
    --world-height: 15em;
    min-height: var(--world-height);
    font-size: var(--text-s);
  }
</style>
