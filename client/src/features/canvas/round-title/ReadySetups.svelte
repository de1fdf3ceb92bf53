<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import { READY_SETUPS, type ReadySetup } from '../../../../../shared/canvas/ready-setups.ts';
  import { t } from '../../cluster-setup/messages.ts';
  import { roundName } from './round-title.ts';

  /** One button for each ready set-up. */
  type Props = {
    /** Resolves to why it could not be started; null when it was. */
    readonly onstart: (setup: ReadySetup) => Promise<string | null>;
  };
  let { onstart }: Props = $props();

  const id = $props.id();
  let isStarting = $state(false);
  let failure = $state<string | null>(null);

  async function start(setup: ReadySetup): Promise<void> {
    if (isStarting) return;
    isStarting = true;
    failure = null;
    failure = await onstart(setup);
    isStarting = false;
  }
</script>

<ul>
  {#each READY_SETUPS as setup (setup.id)}
    <li>
      <button
        type="button"
        aria-label={roundName(setup.id)}
        aria-describedby="{id}-{setup.id}"
        aria-disabled={isStarting}
        onclick={() => void start(setup)}
      >
        <b><Play size={16} aria-hidden="true" />{roundName(setup.id)}</b>
        <span id="{id}-{setup.id}">{t(`ready.${setup.id}.text`)}</span>
      </button>
    </li>
  {/each}
</ul>
{#if failure !== null}<p role="alert">{failure}</p>{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 10.5rem), 1fr));
    gap: var(--space-2);
  }
  button {
    display: grid;
    align-content: start;
    gap: var(--space-1);
    width: 100%;
    height: 100%;
    padding: var(--space-3);
    border: 1.5px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    text-align: left;
    cursor: pointer;
  }
  b {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    color: var(--accent);
    font-weight: 650;
  }
  b :global(svg) {
    flex: none;
    fill: currentColor;
  }
  button:hover {
    border-color: var(--accent);
    background: var(--accent-tint);
  }
  span {
    color: var(--ink-soft);
    font-size: var(--text-s);
  }
  p {
    color: var(--fail);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
</style>
