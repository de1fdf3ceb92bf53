<script lang="ts">
  import type { Snippet } from 'svelte';
  import {
    hasDefaultExpiry,
    willExpire,
    type ExpiringClass,
  } from '#client/src/features/class-expiry/expiry.ts';
  import KeepLonger from '#client/src/features/class-expiry/KeepLonger.svelte';
  import { fetchClass } from '#client/src/net/classes.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Dialog from '#client/src/ui/Dialog.svelte';
  import { classPath } from '#client/src/ui/router.ts';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { t } from './messages.ts';

  /** The last step of Finish for today. It leads to the class's page, at once if nothing could lose the class. */
  type Props = {
    readonly classroom: ConsoleClassroom;
    readonly classId: string;
    readonly secret: string;
    readonly isLinkSaved: boolean;
    readonly privateLink: Snippet;
  };
  const { classroom, classId, secret, isLinkSaved, privateLink }: Props = $props();

  /** `expiring`: the class, if it has students and could be kept longer. */
  type Offers = { readonly offersLink: boolean; readonly expiring: ExpiringClass | null };

  let offers = $state.raw<Offers | null>(null);
  const isFinishing = $derived(classroom.overlay === 'finish' && !classroom.isPresenting);

  $effect(() => {
    if (isFinishing) void findOffers();
    else offers = null;
  });

  async function findOffers(): Promise<void> {
    const summary = await fetchClass(classId, secret).catch(() => null);
    if (!isFinishing) return;
    const canKeepLonger =
      summary !== null && summary.students > 0 && willExpire(summary) && hasDefaultExpiry(summary);
    if (isLinkSaved && !canKeepLonger) location.assign(classPath(classId));
    else offers = { offersLink: !isLinkSaved, expiring: canKeepLonger ? summary : null };
  }
</script>

<Dialog
  title={t('finish.title')}
  bind:open={() => isFinishing && offers !== null, (open: boolean) => classroom.setOverlay('finish', open)}
>
  {#if offers?.offersLink === true}
    {#if isLinkSaved}
      <p class="callout tint-ok" role="status">{t('finish.linkSaved')}</p>
    {:else}
      <p>{t('finish.link')}</p>
      {@render privateLink()}
    {/if}
  {/if}
  {#if offers?.expiring}
    <p>{t('finish.keep')}</p>
    <KeepLonger summary={offers.expiring} {secret} />
  {/if}
  <p>{t('finish.classPage')}</p>
  <div><Button tone="primary" href={classPath(classId)}>{t('finish.leave')}</Button></div>
</Dialog>
