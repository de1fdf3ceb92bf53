<script lang="ts">
  import { gestureWords as words } from '../../../diagrams/stage/live/words.ts';
</script>

<section>
  <h2>{words.title}</h2>
  <ul>
    {#each words.hints as hint (hint)}<li>{hint}</li>{/each}
  </ul>
</section>

<style>
  section,
  ul {
    display: grid;
    gap: var(--space-1);
    font-size: var(--text-s);
  }
  h2 {
    color: var(--ink-faint);
    font-size: var(--text-xs);
    letter-spacing: 0.05em;
    text-transform: uppercase;
  }
</style>
