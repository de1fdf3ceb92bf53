<script lang="ts">
  import Redo from '@lucide/svelte/icons/redo-2';
  import Undo from '@lucide/svelte/icons/undo-2';
  import { tick } from 'svelte';
  import Button from '#client/src/ui/Button.svelte';
  import { revealPlace } from './fields/focus-place.ts';
  import { isTextField } from './text-field.ts';
  import { getSession } from './session.svelte.ts';
  import { t } from './messages.ts';

  /** Undo and Redo, with their keys. In a text field, the keys keep the browser's own undo of typing. */
  let { loadTranslateView }: { readonly loadTranslateView: () => Promise<unknown> } = $props();

  const session = getSession();
  const { draft } = session;

  async function undoOrRedo(move: 'undo' | 'redo'): Promise<void> {
    const place = session.undoOrRedo(move);
    if (place === null) return;
    // The view itself says so if it does not arrive.
    if (session.view === 'translate') await loadTranslateView().catch(() => undefined);
    await tick();
    revealPlace(place);
  }

  function onkeydown(event: KeyboardEvent): void {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || isTextField(event.target)) return;
    const key = event.key.toLowerCase();
    if ((key !== 'z' && key !== 'y') || document.querySelector('dialog[open]') !== null) return;
    event.preventDefault();
    void undoOrRedo(key === 'z' && !event.shiftKey ? 'undo' : 'redo');
  }
</script>

<svelte:window {onkeydown} />

<Button size="s" tone="quiet" disabled={!draft.canUndo} onclick={() => void undoOrRedo('undo')}>
  {#snippet icon()}<Undo size={16} aria-hidden="true" />{/snippet}
  {t('undo')}
</Button>
<Button
  size="s"
  tone="quiet"
  aria-label={t('redo')}
  title={t('redo')}
  disabled={!draft.canRedo}
  onclick={() => void undoOrRedo('redo')}
>
  {#snippet icon()}<Redo size={16} aria-hidden="true" />{/snippet}
</Button>
