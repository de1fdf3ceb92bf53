<script lang="ts">
  import { replayWords as words } from './words.ts';

  /** A place to drop a recording file, or to choose one. */
  let { onfile }: { readonly onfile: (file: File) => void } = $props();

  let over = $state(false);

  function onDrop(event: DragEvent): void {
    event.preventDefault();
    over = false;
    take(event.dataTransfer?.files ?? null);
  }

  function take(files: FileList | null): void {
    const file = files?.[0];
    if (file !== undefined) onfile(file);
  }
</script>

<svelte:window
  ondragover={(event) => {
    event.preventDefault();
    over = true;
  }}
  ondragleave={(event) => (over = event.relatedTarget !== null)}
  ondrop={onDrop}
/>

<div class={['drop h-stack h-wrap gap-4', { over }]}>
  <p>{words.dropText}</p>
  <label>
    <!-- No `accept`: iOS greys out files whose extension it does not know, such as .jsonl. -->
    <input class="unseen" type="file" onchange={(event) => take(event.currentTarget.files)} />
    <span class="centered text-strong">{words.choose}</span>
  </label>
</div>

<style>
  .drop {
    justify-content: space-between;
    padding: var(--space-5);
    border: 2.5px dashed var(--line-strong);
    border-radius: var(--radius-l);
  }
  .over {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
  p {
    flex: 1 1 14rem;
    color: var(--ink-soft);
  }
  label span {
    min-height: var(--target);
    padding: 0 var(--space-5);
    border-radius: var(--radius-m);
    background: var(--ink);
    color: var(--on-ink);
    cursor: pointer;
  }
  input:focus-visible + span {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
</style>
