<script lang="ts">
  import { VIEW_KINDS } from '../../../../../shared/scene/view.ts';
  import type { ViewChoice } from './view-choice.ts';
  import { pictureWords as words } from './words.ts';

  /** Chooses what the picture explains. Null keeps the page's own picture of the network. */
  let { value = $bindable() }: { value: ViewChoice | null } = $props();
</script>

<label>
  {words.explain}
  <select bind:value>
    <option value={null}>{words.noView}</option>
    {#each ['auto', ...VIEW_KINDS.filter((kind) => kind !== 'timeline')] as const as kind (kind)}
      <option value={kind}>{words.views[kind]}</option>
    {/each}
  </select>
</label>

<style>
  label {
    display: inline-flex;
    gap: var(--space-2);
    align-items: center;
    font-weight: 600;
  }
</style>
