<script lang="ts">
  import ConfirmButton from '#client/src/ui/ConfirmButton.svelte';
  import { router } from '#client/src/ui/router.svelte.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import { t } from './messages.ts';
  import { deleteOwnPlan } from '#client/src/features/own-plans/own-plans.svelte.ts';

  const { id }: { readonly id: string } = $props();

  function onconfirm(): void {
    deleteOwnPlan(id);
    router.go(pathOf({ name: 'lessons' }), 'replace');
  }
</script>

<ConfirmButton
  size="s"
  words={{
    open: t('delete.open'),
    title: t('delete.title'),
    text: t('delete.text'),
    cancel: t('delete.cancel'),
    confirm: t('delete.confirm'),
  }}
  {onconfirm}
/>
