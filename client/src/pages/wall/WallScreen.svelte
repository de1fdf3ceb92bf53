<script lang="ts">
  import { formatRoomCode, parseRoomCode } from '#shared/classroom/room-code.ts';
  import { t } from '#client/src/features/wall/messages.ts';
  import Notice from '#client/src/features/wall/notices/Notice.svelte';
  import { connectWall } from '#client/src/features/wall/state/connect-wall.svelte.ts';
  import WallView from '#client/src/features/wall/WallView.svelte';
  import { followClassLanguage } from '#client/src/live/class-language.svelte.ts';
  import { keepFocus } from '#client/src/ui/keep-focus.ts';
  import { isSolo } from '#client/src/ui/site.ts';
  import WallClicker from './WallClicker.svelte';

  /** `/screen/CODE`: the wall on a screen of its own. */
  let { code }: { readonly code: string } = $props();

  const room = $derived(parseRoomCode(code));
  const connected = connectWall(() => room);
  const { wall } = $derived(connected);

  followClassLanguage(() => wall?.present.classroom);
  // A wall that is played alone is a frame, whose page looks after the focus.
  $effect(() => (isSolo ? undefined : keepFocus()));
</script>

<svelte:head>
  <title>{t('title', { code: room === null ? '' : formatRoomCode(room) })}</title>
</svelte:head>

<div>
  {#if wall !== null}
    <WallView {wall} />
    {#if !isSolo}<WallClicker code={wall.code} hasLesson={wall.classroom.slide !== null} />{/if}
  {:else if room === null}
    <Notice><p>{t('notFound')}</p></Notice>
  {/if}
</div>

<style>
  div {
    position: fixed;
    inset: 0;
  }
</style>
