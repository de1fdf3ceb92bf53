<script lang="ts">
  import ClusterForm from '../../../features/cluster-setup/ClusterForm.svelte';
  import type { SetupDraft } from '../../../features/cluster-setup/draft.svelte.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import { toasts } from '../../../ui/toast-list.svelte.ts';
  import type { ClusterConsole } from '../state/cluster-console.svelte.ts';
  import { seatingPreviewOf, startOf } from './next-act.ts';
  import { actWords as words } from './words.ts';

  /** The dialog that sets up the next act for the same students. */
  let { clusterConsole }: { readonly clusterConsole: ClusterConsole } = $props();

  const { classroom } = $derived(clusterConsole);
  const { cues, summary } = $derived(classroom);

  async function startAct({ forms, overflow }: SetupDraft): Promise<string | null> {
    if (!(await classroom.lessonControls.confirmDiscard('free-play'))) return null;
    const act = (summary?.act ?? 0) + 1;
    if (!(await cues.act(forms, overflow))) return cues.refusal('act');
    classroom.overlay = null;
    toasts.show(words.started(act));
    return null;
  }
</script>

<Dialog
  wide
  title={words.next}
  bind:open={() => classroom.overlay === 'act', (open: boolean) => (classroom.overlay = open ? 'act' : null)}
>
  <p>{words.text}</p>
  {#if summary !== null && clusterConsole.live.simulation !== null}
    <ClusterForm
      pairs
      start={startOf(summary, clusterConsole.live.simulation)}
      submit={[words.start, words.starting]}
      onsubmit={startAct}
    >
      {#snippet seatingPreview({ forms, overflow }: SetupDraft)}
        <p role="status">{words.seatingPreview(seatingPreviewOf(forms, overflow, summary))}</p>
      {/snippet}
    </ClusterForm>
  {/if}
</Dialog>

<style>
  p {
    color: var(--ink-soft);
  }
</style>
