<script lang="ts">
  import type { Snippet } from 'svelte';
  import { narrate, speak } from '#client/src/ui/narration.ts';
  import { guardTapsOnChange } from '#client/src/ui/tap-guard.svelte.ts';
  import { getReportUnread, watchUnread } from './unread-result.ts';

  /**
   * The layout of every screen of a round. The picture takes the room that the rest leaves, and moves beside it on a wide
   * screen. Picture, status and buttons ignore taps for a moment after they appear or move.
   */
  type Props = {
    /** A plain heading, or the band. */
    readonly heading: string | Snippet;
    readonly tone?: 'plain' | 'ok' | 'fail';
    /** Changes whenever a tap at the same place would mean something else. */
    readonly tapKey?: string | number;
    /** The status is read aloud after the heading. Not for one that keeps changing. */
    readonly speaksStatus?: boolean;
    /** The status is a result, which the student should read to its end. */
    readonly isResult?: boolean;
    /** Drawn in a square, which is its containing block. */
    readonly picture?: Snippet;
    /** The status. Keep its height fixed while the picture can be tapped. */
    readonly children?: Snippet;
    readonly buttons?: Snippet | undefined;
  };
  const {
    heading,
    tone = 'plain',
    tapKey = '',
    speaksStatus = false,
    isResult = speaksStatus,
    picture,
    children,
    buttons,
  }: Props = $props();

  let status = $state<HTMLElement>();

  // A parent may work out the same heading again with every frame.
  const spokenHeading = $derived(typeof heading === 'string' ? heading : null);

  const reportUnread = getReportUnread();
  $effect(() => {
    // Another heading begins another text.
    void heading;
    if (!isResult || status === undefined || reportUnread === undefined) return;
    return watchUnread(status, reportUnread);
  });
</script>

<div class={['frame', { split: picture !== undefined }]}>
  {#if typeof heading === 'string'}
    <h2 class={tone} {@attach speak(spokenHeading)}>{heading}</h2>
  {:else}
    {@render heading()}
  {/if}
  {#if picture !== undefined}
    <div class="slot">
      <div class="fit centered">
        <div class="picture" {@attach guardTapsOnChange(() => tapKey)}>{@render picture()}</div>
      </div>
    </div>
  {/if}
  <div
    bind:this={status}
    class="status"
    {@attach guardTapsOnChange(() => tapKey)}
    {@attach speaksStatus && narrate}
  >
    {@render children?.()}
  </div>
  {#if buttons !== undefined}
    <footer {@attach guardTapsOnChange(() => tapKey)}>
      {@render buttons()}
    </footer>
  {/if}
</div>

<style>
  .frame {
    display: flex;
    flex: 1;
    flex-direction: column;
    gap: var(--gap);
    min-width: 0;
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: min(1.375rem, max(1rem, 5.6vw));
    font-weight: 800;
  }
  h2.ok,
  h2.fail {
    padding: var(--gap) 12px;
    border-radius: var(--radius-m);
    background: var(--ok);
    color: var(--on-ink);
  }
  h2.fail {
    background: var(--fail);
  }
  .slot {
    position: relative;
    flex: 1000 1 0;
    min-height: min(9rem, 100vw - 24px);
    max-height: min(32rem, 100vw - 24px);
  }
  .fit {
    position: absolute;
    inset: 2px;
    container-type: size;
  }
  .picture {
    position: relative;
    width: min(100%, 40vh);
    width: min(100cqw, 100cqh);
    aspect-ratio: 1;
  }
  .status {
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
    gap: var(--gap);
    min-width: 0;
    line-height: 1.3;
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
  }
  footer > :global(*) {
    flex: 1 1 5.5rem;
    max-width: 100%;
  }
  footer > :global(.button) {
    min-height: 44px;
    padding-inline: 4px;
    font-size: var(--text-fit-m);
  }
  @media (min-aspect-ratio: 5/4) {
    .split {
      display: grid;
      grid-template: auto 1fr auto / minmax(0, min(44%, 100vh - 5.5rem)) minmax(0, 1fr);
      column-gap: 16px;
    }
    .slot {
      grid-row: 1 / -1;
      grid-column: 1;
      max-height: none;
    }
    .fit {
      align-items: start;
    }
  }
</style>
