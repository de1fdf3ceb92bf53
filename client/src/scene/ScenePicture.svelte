<script lang="ts">
  import type { Scene } from '../../../shared/scene/scene.ts';

  const { scene }: { scene: Scene } = $props();
</script>

<ul>
  {#each scene.nodes as node (node.id)}
    <li class:focused={node.isFocused}>{node.label}</li>
  {/each}
</ul>

<style>
  ul {
    display: flex;
    gap: 1em;
    align-items: center;
    justify-content: center;
    height: 100%;
    margin: 0;
    list-style: none;
  }

  .focused {
    font-weight: bold;
  }
</style>
