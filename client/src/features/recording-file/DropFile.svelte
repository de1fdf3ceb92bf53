<script lang="ts">
  import { router } from '#client/src/ui/router.svelte.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import { handOver } from './handed.ts';
  import { t } from './messages.ts';

  /** A button that plays a recording file. One can also be dropped anywhere on the page. */
  let isDragging = $state(false);

  function onDragOver(event: DragEvent): void {
    if (event.dataTransfer?.types.includes('Files') !== true) return;
    event.preventDefault();
    isDragging = true;
  }

  function onDrop(event: DragEvent): void {
    event.preventDefault();
    isDragging = false;
    take(event.dataTransfer?.files ?? null);
  }

  function take(files: FileList | null): void {
    const file = files?.[0];
    if (file === undefined) return;
    handOver(file);
    router.go(pathOf({ name: 'replay', id: null }));
  }
</script>

<svelte:window
  ondragover={onDragOver}
  ondragleave={(event) => (isDragging &&= event.relatedTarget !== null)}
  ondrop={onDrop}
/>

<label>
  <!-- No `accept`: iOS greys out files whose extension it does not know, such as .jsonl. -->
  <input class="unseen" type="file" onchange={(event) => take(event.currentTarget.files)} />
  <span class="centered text-strong">{t('file.open')}</span>
</label>
{#if isDragging}<p class="target centered text-xl text-strong">{t('file.drop')}</p>{/if}

<style>
  span {
    min-height: var(--target);
    padding: 0 var(--space-4);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    cursor: pointer;
  }
  span:hover {
    background: var(--sunken);
  }
  input:focus-visible + span {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .target {
    position: fixed;
    inset: var(--space-4);
    z-index: 2;
    border: 3px dashed var(--accent);
    border-radius: var(--radius-l);
    background: var(--accent-tint);
    pointer-events: none;
  }
</style>
