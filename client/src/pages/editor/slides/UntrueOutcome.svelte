<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import Row from '../fields/Row.svelte';
  import { t } from './messages.ts';

  /** Asks before a slide is confirmed with an outcome that bots found untrue, and that the teacher has not rewritten. */
  type Props = {
    readonly written: string;
    readonly observed: string;
    open: boolean;
    /** Gets the outcome that the teacher has chosen. */
    readonly onconfirm: (outcome: string) => void;
  };
  let { written, observed, open = $bindable(), onconfirm }: Props = $props();

  function confirm(outcome: string): void {
    open = false;
    onconfirm(outcome);
  }
</script>

<Dialog title={t('untrue.title')} bind:open>
  <p class="break-anywhere"><b>{t('untrue.written')}</b> {written}</p>
  {#if observed !== ''}<p class="break-anywhere"><b>{t('untrue.observed')}</b> {observed}</p>{/if}
  <Row>
    <Button tone="primary" onclick={() => (open = false)}>{t('untrue.rewrite')}</Button>
    {#if observed !== ''}<Button onclick={() => confirm(observed)}>{t('untrue.useObserved')}</Button>{/if}
    <Button onclick={() => confirm(written)}>{t('untrue.keep')}</Button>
  </Row>
</Dialog>
