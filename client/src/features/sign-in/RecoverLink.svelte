<script lang="ts">
  import * as v from 'valibot';
  import { recoverLink } from '#client/src/net/classes.ts';
  import { fetchJson } from '#client/src/net/http.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { teacherKeys } from '../own-classes/keys/teacher-keys.svelte.ts';
  import { problemOf } from './problem.ts';
  import { t } from './messages.ts';

  /** Lets an instructor who knows the password replace a lost private link. */
  type Props = {
    readonly classId: () => string | Promise<string>;
    readonly onrecovered: (room: { readonly code: string; readonly secret: string }) => void;
  };
  let { classId, onrecovered }: Props = $props();

  const server = fetchJson('/api/sign-in', v.object({ required: v.boolean() })).catch(() => null);
  let isAsking = $state(false);
  let isBusy = $state(false);
  let problem = $state<string | null>(null);

  async function recover(): Promise<void> {
    isBusy = true;
    problem = null;
    try {
      const room = await recoverLink(await classId());
      teacherKeys.replace(room.code, room.secret);
      isAsking = false;
      onrecovered(room);
    } catch (error) {
      problem = problemOf(error);
    } finally {
      isBusy = false;
    }
  }
</script>

{#await server then known}
  {#if known?.required === true}
    <Button onclick={() => (isAsking = true)}>{t('recover')}</Button>
  {:else if known !== null}
    <p class="hint text-soft">{t('askOperator')}</p>
  {/if}
{/await}

{#if isAsking}
  <Dialog title={t('recover')} bind:open={isAsking}>
    <p>{t('recoverText')}</p>
    {#if problem !== null}<p class="problem text-fail" role="alert">{problem}</p>{/if}
    <Button tone="primary" disabled={isBusy} onclick={recover}>{t('recoverConfirm')}</Button>
  </Dialog>
{/if}
