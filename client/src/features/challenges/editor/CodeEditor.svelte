<script lang="ts">
  import { untrack } from 'svelte';
  import { CodeView, type EditorSnapshot } from './code-view.ts';

  type Props = {
    readonly source: string;
    readonly snapshot: EditorSnapshot | null;
    readonly label: string;
    /** The line at which this source crashed. */
    readonly crashLine: number | null;
    readonly onchange: (source: string) => void;
    readonly onsubmit: () => void;
    readonly onclose: (snapshot: EditorSnapshot) => void;
  };
  const { source, snapshot, label, crashLine, onchange, onsubmit, onclose }: Props = $props();

  let view = $state.raw<CodeView | null>(null);

  function mount(host: HTMLElement): () => void {
    const created = untrack(() => new CodeView(host, { source, snapshot, label, onchange, onsubmit }));
    view = created;
    return () => {
      onclose(created.snapshot());
      created.destroy();
    };
  }

  $effect(() => {
    const text = source;
    untrack(() => view?.setSource(text));
  });
  $effect(() => {
    if (crashLine !== null) view?.showCrash(crashLine);
  });
</script>

<div class="editor" translate="no" {@attach mount}></div>

<style>
  .editor {
    min-height: 0;
    overflow: hidden;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: var(--text-s);
  }
  .editor:focus-within {
    outline: 2px solid var(--focus);
  }
  /* iOS zooms the page into smaller text. */
  @media (pointer: coarse) {
    .editor {
      font-size: max(1rem, 16px);
    }
  }
</style>
