<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import Button from '#client/src/ui/Button.svelte';
  import Sentence from '#client/src/ui/Sentence.svelte';
  import { isSolo } from '#client/src/ui/site.ts';
  import { browserStudent } from '../browser-data/browser-student.svelte.ts';
  import LeaveDialog from './LeaveDialog.svelte';
  import { t } from './messages.ts';

  /** “Not Ada?”: lets a student give up this browser, and the next person take it. `name`: if the page knows it. */
  type Props = Omit<ComponentProps<typeof LeaveDialog>, 'exit' | 'onclose'> & {
    readonly name?: string | undefined;
  };
  const { name, ...details }: Props = $props();

  const shownName = $derived(name || browserStudent.identity.name);
  let isOpen = $state(false);
</script>

{#if !isSolo && !browserStudent.isExtraSeat}
  <Button aria-haspopup="dialog" onclick={() => (isOpen = true)}>
    <span class="break-anywhere">
      {#if shownName === ''}
        {t('notMeUnnamed')}
      {:else}
        <Sentence parts={t.parts('notMe', { name: shownName })} />
      {/if}
    </span>
  </Button>
  {#if isOpen}<LeaveDialog exit="clear" {...details} onclose={() => (isOpen = false)} />{/if}
{/if}
