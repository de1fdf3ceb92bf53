<script lang="ts">
  import type { Snippet } from 'svelte';
  import GroupName from './GroupName.svelte';

  /** A round's result: its square picture on the left, and at most two cards on the right. It fills its box. */
  type Props = {
    /** Without groups, there is no card of counts. */
    readonly groups?: readonly string[];
    /** It takes the group's index. */
    readonly counts?: Snippet<[number]>;
    readonly aside?: Snippet | undefined;
    readonly children: Snippet;
  };
  const { groups = [], counts, aside, children }: Props = $props();
</script>

<div class="room" data-stage>
  <div class={['result', { hasTwoCards: groups.length > 0 && aside !== undefined }]}>
    <div class="picture">{@render children()}</div>
    <div
      class={['cards', { alone: aside === undefined, full: groups.length === 0 }]}
      style:--groups={groups.length}
    >
      {#if groups.length > 0}
        <div class="panel">
          {#each groups as name, i (name)}
            <div class="group"><GroupName {name} />{@render counts?.(i)}</div>
          {/each}
        </div>
      {/if}
      {#if aside !== undefined}<div class="panel aside">{@render aside()}</div>{/if}
    </div>
  </div>
</div>

<style>
  .room {
    width: 100%;
    height: 100%;
    color: var(--ink);
    container-type: size;
    line-height: 1.15;
  }
  .result {
    --glide: var(--gentle);
    display: grid;
    grid-template: minmax(0, 1fr) / auto minmax(0, 1fr);
    gap: 1em;
    height: 100%;
  }
  .picture {
    position: relative;
    align-self: center;
    width: min(100cqh, 48cqw);
    aspect-ratio: 1;
  }
  .cards {
    display: grid;
    grid-template: min(45cqh, calc(var(--groups) * 2.3em + 0.7em)) minmax(0, 1fr) / minmax(0, 1fr);
    gap: 0.6em;
  }
  .alone {
    grid-template-rows: min(100cqh, calc(var(--groups) * 5.5em + 1em));
    align-content: center;
  }
  .full {
    grid-template-rows: minmax(0, 1fr);
  }
  .panel {
    display: grid;
    grid-auto-rows: minmax(0, 1fr);
    grid-template-columns: minmax(0, 1fr);
    padding: 0.3em 0.9em;
    border: 1px solid var(--line);
    border-radius: 0.75em;
    background: var(--surface);
  }
  .aside {
    padding: 0.6em 0.5em;
  }
  .group {
    --counts-level: center;
    display: grid;
    grid-template: minmax(0, 1fr) / 7.3em minmax(0, 1fr);
    gap: 0.4em;
    align-items: center;
  }
  .group + .group {
    border-top: 1px solid var(--sunken);
  }

  @container (orientation: portrait) {
    .result {
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    }
    .picture {
      justify-self: center;
      width: min(100cqw, 62cqh);
    }
    .hasTwoCards .picture {
      width: min(100cqw, 46cqh);
    }
    .hasTwoCards .cards {
      grid-template-rows: min(27cqh, calc(var(--groups) * 2.3em + 0.7em)) minmax(0, 1fr);
    }
    .alone {
      grid-template-rows: minmax(0, 1fr);
    }
  }
</style>
