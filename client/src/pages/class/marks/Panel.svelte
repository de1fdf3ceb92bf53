<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { t as common } from '#client/src/text/messages.ts';
  import Icon from '#client/src/ui/Icon.svelte';
  import { x } from '#client/src/ui/icons.ts';
  import type { ClassMarks } from './class-marks.svelte.ts';
  import SaveStatus from './SaveStatus.svelte';

  /** The frame of a student's or a question's panel: beside the table, or the whole screen where that is narrow. */
  type Props = {
    readonly marks: ClassMarks;
    readonly title: Snippet;
    readonly subtitle: Snippet;
    readonly children: Snippet;
    readonly footer: Snippet;
    readonly onclose: () => void;
  };
  const { marks, title, subtitle, children, footer, onclose }: Props = $props();

  const id = $props.id();
  const isNarrow = new MediaQuery('max-width: 59.99rem');
  const opener = document.activeElement;
  let dialog = $state<HTMLDialogElement>();
  let heading = $state<HTMLElement>();

  $effect(() => {
    if (dialog === undefined) return;
    // An open dialog cannot change between modal and not.
    dialog.close();
    if (isNarrow.current) dialog.showModal();
    else dialog.show();
    heading?.focus();
  });

  // A correction often removes the button that made it, and Tab would then start from the top of the page.
  $effect(() => {
    if (!marks.isSaved || dialog === undefined) return;
    const observer = new MutationObserver(catchFocus);
    observer.observe(dialog, { subtree: true, childList: true });
    catchFocus();
    return () => observer.disconnect();
  });

  function catchFocus(): void {
    if (document.activeElement === document.body) heading?.focus({ preventScroll: true });
  }

  function close(): void {
    dialog?.close();
    if (opener instanceof HTMLElement) opener.focus();
    onclose();
  }
</script>

<dialog
  bind:this={dialog}
  class="card"
  aria-labelledby={id}
  oncancel={close}
  onkeydown={({ key }) => key === 'Escape' && close()}
>
  <header>
    <h2 {id} class="text-l break-anywhere" tabindex="-1" bind:this={heading}>{@render title()}</h2>
    <button class="centered" type="button" aria-label={common('close')} onclick={close}>
      <Icon path={x} size={20} />
    </button>
    <p class="text-xs text-soft break-anywhere">{@render subtitle()}</p>
  </header>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (A keyboard can only scroll what it can focus.) -->
  <div
    class="body v-stack contained gap-3 text-s break-anywhere"
    tabindex="0"
    role="group"
    aria-labelledby={id}
  >
    {@render children()}
  </div>
  <footer class="v-stack contained text-s">
    <SaveStatus {marks} />
    {@render footer()}
  </footer>
</dialog>

<style>
  dialog[open] {
    display: flex;
    flex: none;
    flex-direction: column;
    padding: 0;
    color: inherit;
  }
  dialog:not(:modal) {
    position: static;
    width: 25rem;
    max-height: var(--height);
  }
  dialog:modal {
    width: 100%;
    max-width: none;
    height: 100%;
    max-height: none;
    border: 0;
    border-radius: 0;
  }
  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    padding: var(--space-3) var(--space-4) var(--space-2);
  }
  header button {
    grid-row: span 2;
    width: 2.75rem;
    height: 2.75rem;
    margin-inline-end: calc(-1 * var(--space-2));
    border: 0;
    border-radius: var(--radius-pill);
    background: none;
  }
  header button:hover {
    background: var(--sunken);
  }
  .body {
    position: relative;
    flex: 1 1 auto;
    align-content: start;
    padding: 0 var(--space-4) var(--space-3);
    overflow-y: auto;
    outline-offset: -3px;
  }
  footer {
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
  }
</style>
