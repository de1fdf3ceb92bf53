<script lang="ts">
  import { shownText } from '#shared/scene/contents.ts';
  import type { SceneNode } from '#shared/scene/model.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { t } from '../messages.ts';
  import NoteLine from '../parts/NoteLine.svelte';
  import ValueChip from '../parts/ValueChip.svelte';
  import { t as partText } from '../parts/messages.ts';
  import { colouredHolding, textsOf, versionsOf, type Swatches } from './crowd-values.ts';

  /** What the nodes of one side hold, where they are too many to show it themselves. */
  const { nodes, swatches }: { readonly nodes: readonly SceneNode[]; readonly swatches: Swatches } = $props();

  const VERSIONS_MAX = 2;
  const NOTES_MAX = 2;
  const keys = $derived(versionsOf(nodes));
  const notes = $derived.by(() => {
    const all = nodes.flatMap(({ label, notes: own }) => own.map((note) => ({ label, note })));
    const byText = new Map(all.map((entry) => [entry.note.text, entry]));
    return [...byText.values()]
      .map(({ label, note }) => ({
        label,
        note,
        count: all.filter((other) => other.note.text === note.text).length,
      }))
      .filter(
        ({ note, count }) =>
          note.tone === 'bad' || (note.icon === undefined && !note.badge && count <= NOTES_MAX),
      )
      .slice(0, NOTES_MAX)
      .map(({ label, note, count }) => ({
        tone: note.tone,
        text: `${count > 1 ? t('nodes', { count }) : label}: ${note.text}`,
      }));
  });
</script>

<div class="side" data-side>
  {#each keys as { holding: { key, label }, versions } (key)}
    <span class="key" data-key={key}>
      <LessonText text={label ?? ''} inline />
      {#each versions.slice(0, VERSIONS_MAX) as { values, node, count }, i (i)}
        <span class="version">
          {#if colouredHolding(node)?.key === key && textsOf(node).length > 0}
            <i style:background={swatches.get(textsOf(node)[0] ?? '')?.colour}></i>
          {/if}
          {#if versions.length > 1}{count}&nbsp;×{/if}
          {#each values as value, j (j)}
            <span class={{ large: keys.length === 1 && value.items === null }}>
              <ValueChip
                value={{
                  text: value.text,
                  label: shownText(value),
                  isEmpty: value.isEmpty,
                  items: null,
                  ...(value.state && { state: value.state }),
                }}
              />
            </span>
          {/each}
        </span>
      {/each}
      {#if versions.length > VERSIONS_MAX}{t('moreValues', { count: versions.length - VERSIONS_MAX })}{/if}
    </span>
  {:else}
    <span class="text-faint">{partText('noCopy')}</span>
  {/each}
  {#if notes.length > 0}
    <div>
      {#each notes as note, i (i)}<NoteLine {note} />{/each}
    </div>
  {/if}
</div>

<style>
  .side,
  .key,
  .version {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1em 0.3em;
    align-items: center;
    justify-content: center;
  }
  .side {
    column-gap: 0.8em;
    padding: 0.3em;
    font-weight: 600;
  }
  .side :global(.chip) {
    max-width: none;
  }
  .large {
    font-size: var(--type-xl);
  }
  i {
    width: 1.2em;
    height: 1.2em;
    border-radius: 50%;
  }
</style>
