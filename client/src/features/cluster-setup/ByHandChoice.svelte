<script lang="ts">
  import type { SetupDraft } from './draft.svelte.ts';
  import { t } from './messages.ts';

  /** Leaves a system's decisions to the students. Empty for a system that has none. */
  let { draft }: { readonly draft: SetupDraft } = $props();

  const id = $props.id();
  const decisions = $derived(draft.system?.decisions ?? []);
</script>

{#if decisions.length > 0}
  <div>
    <label class="h-stack gap-3 text-strong">
      <input
        type="checkbox"
        checked={Boolean(draft.first.knobs['byHand'])}
        aria-describedby={id}
        onchange={({ currentTarget }) => draft.decideByHand(currentTarget.checked)}
      />
      {t('byHand')}
    </label>
    <p class="text-s text-soft" {id}>{decisions.map(({ text }) => text).join(' ')} {t('byHandText')}</p>
  </div>
{/if}

<style>
  label {
    min-height: var(--target);
  }
  input {
    width: 1.5rem;
    height: 1.5rem;
    accent-color: var(--ink);
  }
</style>
