<script lang="ts">
  import type { NodeState } from '#shared/scene/timeline/model.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import NoteLine from '../../stage/parts/NoteLine.svelte';
  import SceneIcon from '../../stage/parts/SceneIcon.svelte';
  import ValueChip from '../../stage/parts/ValueChip.svelte';
  import { t } from '../messages.ts';

  /** What a node holds. Its parent is a flex container. */
  const { state }: { readonly state: NodeState } = $props();
</script>

{#each state.holdings as { label, values }, i (i)}
  <span class="holding">
    <LessonText text={label ?? ''} inline />
    {#each values as value, j (j)}
      <ValueChip {value} />{#if value.tag !== null}<NoteLine note={value.tag} />{/if}
    {/each}
  </span>
{/each}
{#if state.isLocked}
  <span><SceneIcon name="lock" />{t('locked')}</span>
{/if}
{#each state.notes as note, i (i)}<NoteLine {note} />{/each}

<style>
  /* An upright chart keeps each key with its value where the text wraps. */
  .holding {
    display: var(--holding-display, contents);
    flex-wrap: wrap;
    gap: inherit;
    align-items: center;
    justify-content: center;
  }
  /* Without it, one key's tag would read as the start of the next key. */
  .holding + .holding::before {
    content: var(--holding-divider, '');
    height: 1.2em;
    border-left: 0.08em solid var(--ink-soft);
  }
</style>
