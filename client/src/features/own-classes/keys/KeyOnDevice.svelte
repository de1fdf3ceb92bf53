<script lang="ts">
  import type { OwnRoom } from '#client/src/net/recordings.ts';
  import Button from '#client/src/ui/Button.svelte';
  import ForgetDialog from './ForgetDialog.svelte';
  import { t } from './messages.ts';
  import { teacherKeys } from './teacher-keys.svelte.ts';

  /** Says how long this browser keeps a class's key, and lets the teacher remember or forget it. */
  const { code, secret }: OwnRoom = $props();

  const lifetime = $derived(teacherKeys.lifetimeOf(code));
  let isForgetting = $state(false);
</script>

<div class="v-stack contained">
  <p class="text-s text-soft" aria-live="polite">{t(`lifetime.${lifetime}`)}</p>
  <div class="h-stack h-wrap">
    {#if lifetime !== 'remembered'}
      <Button onclick={() => teacherKeys.remember(code, secret)}>{t('remember')}</Button>
    {/if}
    <Button aria-haspopup="dialog" onclick={() => (isForgetting = true)}>{t('forget')}</Button>
  </div>
</div>
{#if isForgetting}<ForgetDialog purpose="forget" codes={[code]} onclose={() => (isForgetting = false)} />{/if}
