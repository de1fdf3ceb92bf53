<script lang="ts">
  import type { FateNotice } from '../../../../../shared/wire/fates.ts';
  import Button from '../../../ui/Button.svelte';
  import OutcomeMark from '../../../ui/OutcomeMark.svelte';
  import { t } from './messages.ts';

  /** Fills the phone when the student's own writes are lost. */
  type Props = { readonly lost: readonly FateNotice[]; readonly ondismiss: () => void };
  const { lost, ondismiss }: Props = $props();

  const LISTED_MAX = 3;
</script>

<!-- The button is at the top, away from a thumb that is still tapping the write buttons. -->
<Button onclick={ondismiss}>{t('back')}</Button>
<section class="v-stack gap-3 break-anywhere" role="alert">
  <OutcomeMark outcome="lost" size={56} />
  <h2 class="text-xl text-fail">{t('lost', { count: lost.length })}</h2>
  {#each lost.slice(-LISTED_MAX) as { id, text } (id)}<p>{text}</p>{/each}
</section>

<style>
  section {
    flex: 1;
    place-content: center;
    justify-items: center;
    margin-bottom: var(--space-3);
    padding: var(--space-4);
    border-radius: var(--radius-m);
    background: var(--fail-tint);
    text-align: center;
  }
  h2 {
    line-height: 1.15;
  }
</style>
